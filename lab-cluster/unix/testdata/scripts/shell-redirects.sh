### writes, appends and reads
echo a >f; echo b >>f; cat <f; echo c>f; cat f; >f; cat f; echo $?
### a redirection may stand anywhere
>f echo a b; cat f; echo c >f d; cat f; <f cat; 2>&1 >g cat f; cat g
### errors go to another file
cat nofile 2>f; echo $?; [ -s f ] && echo text; { echo out; echo err >&2; } 2>f; cat f
### the order of redirections matters
{ echo o; echo e >&2; } >f 2>&1; cat f; { echo o; echo e >&2; } 2>&1 >g; echo -; cat g
### output and errors together
{ echo o; echo e >&2; } &>f; cat f; { echo o; echo e >&2; } >&g; cat g
### swaps output and errors
{ echo o; echo e >&2; } 3>&1 1>&2 2>&3 3>&-
### other descriptors
exec 3>f 4>&1; echo a >&3; echo b >&4; exec 3>&- 4>&-; cat f
### reads from another descriptor
echo 'a
b' >f; exec 5<f; read x <&5; read y <&5; echo $x $y; read z <&5; echo $? $z; exec 5<&-
### exec redirects the shell itself
exec >f; echo a; echo b; exec >&2; cat f
### a file that does not exist
cat <nofile; echo $?; echo here
### a folder that does not exist
echo a >no/file; echo $?
### a redirection of a folder
echo a >.; echo $?
### a descriptor that is not open
echo a >&7; echo $?; cat <&8; echo $?
### closed output
echo a >&-; echo $?
### a failed redirection of a special builtin ends the shell
: >no/file; echo not here
### a failed redirection of exec ends the shell
exec <nofile; echo not here
### a failed redirection of a group
{ echo a; } >no/file; echo $?; (echo a) >no/file; echo $?; if true; then echo a; fi >no/file; echo $?
### a failed redirection of a function
f() { echo a; }; f >no/file; echo $?; f
### an empty file name
x=; echo a >$x; echo $?; echo a >"$x"; echo $?
### file names are expanded
x='a b'; echo 1 >$x; cat 'a b'; echo 2 >"$x.c"; cat a*.c; echo 3 >$(echo d); cat d
### noclobber
set -C; echo a >f; echo b >f; echo $?; echo c >|f; cat f; echo d >>f; cat f; set +C; echo e >f; cat f
### redirections of loops
for i in 1 2 3; do echo $i; done >f; while read x; do echo "<$x>"; done <f
### a loop that reads a file while its commands read other input
echo 'a
b' >f; while read x <&3; do echo $x; read y; done 3<f </dev/null
### redirections of functions and groups nest
{ echo a; { echo b; } >g; echo c; } >f; cat f; cat g
### the same file for input and output
echo old >f; cat f >f; cat f; echo $?
### writes to /dev/null
echo a >/dev/null; cat nofile 2>/dev/null; echo $?; cat </dev/null; echo $?
### opens for reading and writing
echo abc >f; exec 3<>f; read x <&3; echo $x; echo def >&3; cat f
### pipes and redirections
echo a | cat >f; cat f | cat; { echo e >&2; } 2>&1 | cat; echo x 2>/dev/null | cat
### a pipe with errors
{ echo o; echo e >&2; } 2>&1 | while read x; do echo "<$x>"; done
### a redirection in a subshell does not stay
(exec >f; echo a); echo b; cat f
### only a redirection
<nofile; echo $?; >f; echo $?; x=1 >f; echo $x
### a here-document and a file
cat <<E >f
text
E
cat f
### here-document for a loop
while read a b; do echo "$b $a"; done <<E
1 2
3 4 5
E
### a descriptor with a space is an argument
echo 2 >f; cat f; echo 2>f; cat f; echo a2>f; cat f
### closes and duplicates
exec 3>&1; (echo a >&3) >/dev/null; exec 3>&-; echo b >&3; echo $?
### appended output of several processes
(echo a) >>f; (echo b) >>f; { echo c; echo d; } >>f; cat f
### positions are shared with subshells
exec 3>f; echo a >&3; (echo b >&3); echo c >&3; cat f
### reading continues where a subshell stopped
echo 'a
b
c' >f; { read x; (read y; echo $y); read z; echo $x $z; } <f
### an error in a here-document fails only its command
cat <<E
$((1/0))
E
echo $?; { cat; } <<E
${x?gone}
E
echo $?; echo a >$((1/0)); echo not here
