# Writes a saying into a shared volume. Its tag says whether the interval is fixed, an argument or a variable.
image: luksa/fortune
sizeMB: 70
contents: debian
files:
  /bin/fortuneloop.sh: |
    #!/bin/sh
    seconds=${1:-$INTERVAL}
    echo "A new saying follows every $seconds seconds"
    mkdir -p /var/htdocs
    while :; do
      echo "$(date) Updating /var/htdocs/index.html"
      shuf -n 1 -e 'A watched pod never starts.' 'Label twice, select once.' 'Every rollout ends somewhere.' \
        'Small images travel fast.' 'Good things come to those who retry.' > /var/htdocs/index.html
      sleep "$seconds"
    done
entrypoint: [/bin/fortuneloop.sh]
command: ["10"]
variants:
  - { tags: [latest], entrypoint: [/bin/fortuneloop.sh, "10"], command: null }
  - { tags: [args] }
  - { tags: [env], command: null }
