# Tools to examine networks, on Alpine. Without a terminal the shell ends at once.
image: nicolaka/netshoot
sizeMB: 190
command: [bash]
contents: busybox
tools:
  [
    ab,
    apk,
    bash,
    /bin/bash,
    conntrack,
    curl,
    dig,
    drill,
    ethtool,
    file,
    fping,
    getent,
    git,
    grpcurl,
    host,
    http,
    iftop,
    iperf,
    iperf3,
    ipset,
    iptables,
    iptables-save,
    ipvsadm,
    jq,
    mtr,
    nc,
    nft,
    ngrep,
    nmap,
    nping,
    openssl,
    perl,
    ping,
    python3,
    socat,
    ss,
    ssh,
    strace,
    swaks,
    tcpdump,
    termshark,
    tshark,
    vim,
    websocat,
    zsh,
  ]
args: command
files:
  /etc/os-release: |
    NAME="Alpine Linux"
    ID=alpine
    PRETTY_NAME="Alpine Linux"
