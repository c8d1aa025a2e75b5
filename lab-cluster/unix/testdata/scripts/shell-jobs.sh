### waits for background jobs
(sleep 0.2; echo b) & echo a; wait; echo c
### the status of a background job
(exit 3) & wait $!; echo $?; true & wait $!; echo $?; false & wait; echo $?
### waits for several jobs
sleep 0.2 & a=$!; (exit 4) & b=$!; wait $a; echo $?; wait $b; echo $?; wait $b; echo $?; wait 99999; echo $?
### background lists and groups
{ sleep 0.1; echo a; } & wait; (echo b) & wait; for i in 1 2; do echo $i; done & wait; true && echo c & wait
### a background job has no input
echo a | { cat & wait; echo end; }
### variables of a background job are its own
x=1; x=2 & wait; echo $x; { x=3; } & wait; echo $x
### kill ends a background job
sleep 10 & kill $!; wait $!; echo $?
### kill with other signals
sleep 10 & kill -9 $!; wait $!; echo $?; sleep 10 & kill -s HUP $!; wait $!; echo $?; sleep 10 & kill -INT $!; kill $!; wait $!; echo $?
### kill -0 checks a process
sleep 1 & kill -0 $!; echo $?; kill $!; wait $! 2>/dev/null; kill -0 $! 2>/dev/null; echo $?
### jobs
sleep 1 & jobs; kill %1; wait; jobs; echo $?
### a job by its number
sleep 10 & sleep 11 & kill %1 %2; { wait %1; echo $?; wait %2; echo $?; } 2>f; kill %5; echo $?
### an exit trap
trap 'echo bye' EXIT; echo a
### an exit trap after exit and errors
trap 'echo "bye $?"' EXIT; (exit 2); exit 3
### an exit trap after an error
trap 'echo "bye $?"' 0; echo ${x?gone}; echo no
### an exit trap is not inherited
trap 'echo bye' EXIT; (echo sub); x=$(echo subst); echo $x
### an exit trap in a subshell
(trap 'echo bye' EXIT; echo a); echo b
### a trap for a signal
trap 'echo got' TERM; kill $$; echo a; kill -TERM $$; kill -15 $$; echo b
### a trap runs after the current command
trap 'echo got' USR1; (sleep 0.1; kill -USR1 $$) & sleep 0.3; echo a; wait
### a trap interrupts wait
trap 'echo got' USR1; (sleep 0.1; kill -USR1 $$) & sleep 1 & wait $!; echo $?; kill $! 2>/dev/null
### ignored signals
trap '' TERM; kill $$; echo alive; trap - TERM; trap; kill $$; echo not here
### a signal ends the shell
kill $$; echo not here
### ignored signals stay ignored in subshells
trap '' TERM; sh -c 'kill $$; echo alive'; (trap 'echo no' TERM; kill -TERM $(sh -c 'echo $PPID'); echo b)
### trap prints its commands
trap 'echo "a b"' INT TERM; trap "echo it's" EXIT; trap; trap - EXIT INT; trap
### a trap with a wrong signal
trap 'echo a' NOSIG; echo $?; trap a 99; echo $?
### a trap may change variables and exit
trap 'x=2; exit 5' TERM; kill $$; echo no
### several traps
trap 'echo 1' USR1; trap 'echo 2' USR2; kill -USR2 $$; kill -USR1 $$; kill -USR1 $$
### return and traps
f() { trap 'echo in f' EXIT; return 2; }; f; echo $?
### an entry point that forwards a signal
sh -c 'trap "echo stopping; kill \$child" TERM; sleep 5 & child=$!; (sleep 0.2; kill $$) & wait $child; echo "status $?"'
### a program ended by a signal
sh -c 'kill -9 $$'; echo $?; sh -c 'kill -TERM $$'; echo $?; sh -c 'kill -INT $$'; echo $?
### an exit code that looks like a signal
sh -c 'exit 137'; echo $?; (exit 143); echo $?; (exit 129) & wait $!; echo $?
### a subshell ended by a signal
(sh -c 'kill -9 $PPID'; echo no); echo $?; (sleep 5 & kill $!; wait $!); echo $?
### a pipe to a reader that ends
while echo y; do :; done | { read x; echo $x; }; echo $?
### the number of the last job
echo ${!-none}; : & [ -n "$!" ] && echo set; x=$!; (: ) ; [ $x = $! ] && echo same; wait
### a background job in a substitution
x=$(sleep 0.1 & echo a); echo $x; x=$(sleep 1 >/dev/null & echo b); echo $x
### fg and bg without job control
fg; echo $?; bg; echo $?
