### logical operators do not evaluate what they do not need
# busybox 1.35 evaluates both sides, unlike POSIX and bash.
x=0; echo $((0 && (x=1))) $x $((1 || (x=2))) $x $((1 && (x=3))) $x
### a condition in a condition
# busybox 1.35 rejects it, unlike POSIX and bash.
echo $((1?0?4:5:6)) $((0?1:0?2:3))
### replaces a text in the positional parameters
# busybox 1.35 loses the parameters after the first match.
set -- a.x b.x; echo ${@/x/y}
### a backslash at the end of a pattern
# busybox 1.35 never matches it, unlike bash.
b='a\'; echo "${b%$b}"; case $b in $b) echo same;; esac
### read with a quoted character at the start of a word
# busybox 1.35 ignores the separator after it.
echo '\x y' | { read a b; echo "$a,$b"; }
