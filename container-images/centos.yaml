# Without a command it starts a shell, which ends at once.
image: centos
sizeMB: 84
command: [bash]
args: command
