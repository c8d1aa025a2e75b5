# Holds as much memory as MEMORY_STRESS_MB says, to provoke evictions.
image: kiamol/ch19-stress
describedTags: [latest]
sizeMB: 30
contents: debian
args: command
command: [sh, -c, 'echo "Taking $MEMORY_STRESS_MB MB"; trap exit TERM; stress -q --vm 1 --vm-bytes "$MEMORY_STRESS_MB"M --vm-hang 0 & wait']
tools: [stress]
env: { MEMORY_STRESS_MB: "50" }
