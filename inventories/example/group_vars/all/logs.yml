---
logs_keep: {long: 90d}
logs_max_size: 500GiB            # leaves room for the search indices
