### set -x
set -x; echo a 'b c' "d"; x=1 y='a b'; x=2 echo $x; [ a = b ]; echo $(echo i) >/dev/null; set +x; echo end
### set -x in compound commands
set -x; for i in 1 2; do echo $i; done; if true; then echo a; fi; case a in a) echo b;; esac; f() { echo "f $1"; }; f 'x y'; (echo s); { echo g; }
### set -x quotes what is not plain
set -x; echo '' '*' 'a=b' '$x' "it's" '[' ']' '~' a-b a,b 'a;b' '#' if '{' 'a
b'
### set -x with another prompt
PS4='> '; set -x; echo a; PS4=; echo b
### set -v prints the lines that are read
set -v
echo a
x=1; echo $x
### set -n reads without running
echo a
set -n
echo b
### set -f and set -a
>a1; set -f; echo a*; set +f; echo a*; set -a; x=1; set +a; y=2; sh -c 'echo "[$x][$y]"'
### set -u with an operation
set -u; x=a; echo ${x#a} ${y-b} ${y:-c}; echo ${y#a}; echo no
### set -e with an error in a function of a list
set -e; f() { (exit 3); echo no; }; echo a; f; echo no
### set -e with a trap
set -e; trap 'echo "end $?"' EXIT; echo a; (exit 4); echo no
### set -e and wait
set -e; (exit 3) & wait $! || echo $?; (exit 4) & wait $!; echo no
### set -e and eval
set -e; eval 'false || true'; echo a; eval 'false'; echo no
### set -e and assignments
set -e; x=1; x=$(echo a; false) || echo b; echo $x; export y=$(false); echo c; x=$(false); echo no
### set -eu together
set -eu; x=; echo "[$x]"; echo "$y"; echo no
### set in a subshell
(set -e; false; echo no); echo $?; set -e; (set +e; false; echo a); echo b
