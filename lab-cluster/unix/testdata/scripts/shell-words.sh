### keeps quoted spaces
x="a  b"; echo $x "$x" '$x' a\ \ b
### removes quotes inside of words
echo a'b 'c"d "e\ f
### backslashes in double quotes quote only some characters
echo "a\$b \\ \` \" \a \n \'"
### a backslash joins lines
echo a\
b "c\
d" 'e\
f'
### expands names at the end of quotes
x=1; echo "$x"a "$x.b" "${x}a" $x$x
### a lone dollar stands for itself
echo $ a$ "$" "a$ b" $% $.
### dollar quotes decode backslashes
echo $'a\tb\n\x41\101\'q\\' "$'x'"
### expands a tilde at the start of a word
HOME=/h; echo ~ ~/a a~ "~" '~' ~/ a=~ \~ ~nouser x:~
### expands a tilde in assignments
HOME=/h; x=~; echo $x; x=~/a:~/b:c~; echo $x; x="~"; echo $x
### expands a tilde in export
HOME=/h; export x=~/a; echo $x; readonly y=a:~; echo $y
### splits an unquoted value at spaces, tabs and line ends
x='  a  b	c
d  '
for i in $x; do echo "<$i>"; done
### does not split quoted values
x=' a  b '
for i in "$x" "$x"y z"$x"; do echo "<$i>"; done
### splits at the characters of IFS
IFS=:
x=a:b::c:
for i in $x; do echo "<$i>"; done
### white space around another separator belongs to it
IFS=' :'
x=' a : b  c: :d '
for i in $x; do echo "<$i>"; done
### an empty IFS splits nothing
IFS=
x=' a  b '
for i in $x; do echo "<$i>"; done
### an unset IFS splits at white space
unset IFS
x=' a  b '
for i in $x; do echo "<$i>"; done
### splits where values and text meet
x=' a b '
for i in 1$x"2"${x}3; do echo "<$i>"; done
### an unquoted empty value makes no word
x=
for i in $x a $x $unset; do echo "<$i>"; done
### a quoted empty value makes a word
x=
for i in "$x" '' "$unset" ""$x; do echo "<$i>"; done
### does not split the text of the script
IFS=b
for i in abc "abc" a${x:-b}c; do echo "<$i>"; done
### expands patterns to sorted file names
echo >b1; echo >a2; echo >a1; echo >.hidden
echo * a* [ab]1 ?2 *x* .h*
### a pattern without a match stays as it is
echo nothing* [xyz] "*" \* '?'
### does not expand quoted patterns
echo >a1; echo "a*" 'a*' a\* a"*" a*
### expands patterns in values
echo >a1; echo >a2; x='a*'; echo $x "$x"; y=$x; echo $y "$y"
### expands patterns with folders
mkdir d e; echo >d/x1; echo >e/x1; echo >e/y
echo */x* */ d/* ./d/* */*/ d//x*
### sets, ranges and classes in patterns
echo >a; echo >b; echo >c; echo >1; echo >B
echo [a-b] [!a-b] [^a] [[:digit:]] [[:upper:]] [abc1] []a] [a-]
### set -f stops the expansion of patterns
echo >a1; set -f; echo a*; set +f; echo a*
### expands nothing in single quotes
x=1; echo '$x `echo` $(echo) \ "'
### quotes in values are ordinary characters
x='"a b" '\''c'\'; for i in $x; do echo "<$i>"; done
### a backslash in a value stays
x='a\*b\\'; echo $x "$x"
### joins adjacent expansions
a=x b=y; echo $a$b${a}${b}"$a"'$b'`echo z`$(echo w)$((1+1))
### braces are ordinary characters
echo {a,b} {1..3} a{b,c}d { }
### comments start only at the start of words
echo a#b #c
echo d # e
#f
echo 'g #h' "#i" \#j
### bytes above 127 are ordinary characters
x='Grüße  日本'; echo $x "${x#Gr}" Ünï
### no-break spaces and next-line characters do not separate words
x='a b…c'; for i in $x; do echo "<$i>"; done
### field splitting of positional parameters
set -- 'a b' c ' d '
for i in $@; do echo "<$i>"; done
for i in $*; do echo "[$i]"; done
### quoted positional parameters stay separate
set -- 'a b' '' ' d '
for i in "$@"; do echo "<$i>"; done
for i in "x$@y"; do echo "[$i]"; done
### quoted star joins with the first character of IFS
set -- a 'b c' d
IFS=:-; echo "$*"; IFS=; echo "$*"; unset IFS; echo "$*"
### no positional parameters make no word
set --
for i in "$@" $@ $* a; do echo "<$i>"; done
for i in "$*"; do echo "[$i]"; done
### assignments do not split
x='a   b'; y=$x; echo "$y"; y=$x$x; echo "$y"; y=$(echo 'c   d'); echo "$y"
### assignments keep patterns
echo >a1; x=a*; echo "$x"; echo $x
### assigned positional parameters are joined
set -- 'a b' c; x=$@; echo "$x"; x="$@"; echo "$x"; x=$*; echo "$x"; IFS=:; x=$*; echo "$x"; x="$@"; echo "$x"
### empty commands
x=; $x; echo $?; $x echo a; "$x"; echo $?
### words that look like assignments
x=1 ; echo x=2 $x; a=b=c; echo $a; 'x'=3; echo $?
### reserved words are ordinary arguments
echo if then else fi for in do done case esac while until { } ! time function
### a quoted reserved word is a command
"if"; echo $?
\while; echo $?
### a long line of arguments
set -- a b c d e f g h i j k l; echo ${10} ${11}$12 $10 ${1}0 $#
### nested quotes in command substitution
echo "a $(echo "b $(echo "c  d") e") f"
### trailing line ends are removed from command substitution
x=$(printf 'a\n\nb\n\n\n'); echo "[$x]"; for i in $(printf ' a\n b '); do echo "<$i>"; done
### backquotes treat backslashes first
x=1; echo `echo \$x` `echo \\$x` `echo '\\a'` "`echo \"q  r\"`" `echo \`echo n\``
### command substitution with a parenthesis inside
echo $(case a in a) echo yes;; esac) $(echo \) ")" ')') $( (echo sub) )
### comments in command substitution
echo $(echo a # not here )
echo b)
### an empty command substitution
for i in $() "$()" a; do echo "<$i>"; done
### here-document with expansions
x=1; cat <<E
$x ${x}a \$x \\ "q" 'q' $(echo c) `echo d` $((x+1)) \a
  indented
E
### here-document without expansions
x=1; cat <<'E'
$x $(echo c) \$x \
E
cat <<\E
$x
E
cat <<"E F"
$x
E F
### here-document without leading tabs
cat <<-E
	a
		b	c
	E
echo end
### two here-documents in one command
cat <<A; cat <<B
a
A
b
B
### here-document inside a loop
for i in 1 2; do cat <<E
line $i
E
done
### here-document in a function
f() { cat <<E
$1 "$2"
E
}
f a b; f c "d  e"
### here-document with a backslash at the end of a line
cat <<E
a\
b \\
c
E
### positional parameters in here-documents
set -- a 'b  c'; cat <<E
$@ "$@" $* $#
E
### the value of a command in a here-document keeps its lines
cat <<E
[$(printf 'a\n\nb\n\n')]
E
