# Without a command it starts a shell, which ends at once.
image: ubuntu
tags:
  newest: ["26.10"]
  words:
    [
      utopic,
      saucy,
      raring,
      quantal,
      lucid,
      rolling,
      devel,
      stonking,
      questing,
      plucky,
      oracular,
      mantic,
      lunar,
      kinetic,
      impish,
      hirsute,
      groovy,
      eoan,
      disco,
      cosmic,
      artful,
      zesty,
      yakkety,
      wily,
      vivid,
    ]
sizeMB: 30
command: [bash]
tools: [free, pgrep, pidwait, pkill, pmap, ps, pwdx, skill, slabtop, snice, sysctl, tload, top, uptime, vmstat, w, watch]
contents: debian
args: command
files:
  # The interactive shell of root shows files in colours.
  /root/.bashrc: |
    alias ls='ls --color=auto'
    alias grep='grep --color=auto'
    alias ll='ls -alF'
    alias la='ls -A'
    alias l='ls -CF'
