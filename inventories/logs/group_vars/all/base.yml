---
# What a lab's hosts can't have of their own: they are containers on one kernel.
base_time_servers: []
base_time_own_clock: false      # the clock is the machine's
base_sysctl_machine: {}         # vm.*, kernel.* and fs.* belong to the whole machine
base_audit: false               # the kernel has one audit socket, and it is the machine's
