---
# Lab hosts are containers that share one kernel, so they cannot manage these settings.
base_time_servers: []
base_time_own_clock: false      # the clock belongs to the lab machine
base_sysctl_machine: {}         # vm.*, kernel.* and fs.* apply to the whole lab machine
base_audit: false               # the kernel has one audit socket, which belongs to the lab machine
