# A small Linux. Without a command it starts a shell, which ends at once.
image: alpine
tags:
  newest: ["3.24.1", "20260805"]
  words: [edge]
sizeMB: 3.8
command: [sh]
tools: [apk, getent]
contents: busybox
args: command
files:
  /etc/group: |
    root:x:0:root
    bin:x:1:root,bin,daemon
    daemon:x:2:root,bin,daemon
    sys:x:3:root,bin
    adm:x:4:root,daemon
    tty:x:5:
    disk:x:6:root
    wheel:x:10:root
    floppy:x:11:root
    dialout:x:20:root
    tape:x:26:root
    video:x:27:root
    www-data:x:82:
    users:x:100:games
    nogroup:x:65533:
    nobody:x:65534:
