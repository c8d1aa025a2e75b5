### link and unlink
echo a > f; link f g; cat g; link f g; echo $?; unlink f; unlink f; echo $?; ls
### fallocate only makes files longer
fallocate -l 3K f; wc -c < f; fallocate -l 1KB f; wc -c < f; fallocate --length 2MiB f; wc -c < f; echo abc > g; fallocate -l 6 g; od -An -c g
### mountpoint
mkdir d; mountpoint d; echo $?; mountpoint -q /; echo $?; mountpoint none; echo $?
### setsid, stdbuf and pwd as programs
setsid -w sh -c 'exit 3'; echo $?; echo a | stdbuf -oL tr a b; mkdir d; ln -s d l; cd l; basename "$(env pwd)"
