### basic operators
echo $((1+2*3)) $(((1+2)*3)) $((7/2)) $((7%3)) $((-7/2)) $((-7%3)) $((2-3-4))
### comparisons
echo $((1<2)) $((2<=2)) $((1>2)) $((2>=3)) $((1==1)) $((1!=1))
### bit operators
echo $((5&3)) $((5|3)) $((5^3)) $((~5)) $((1<<4)) $((256>>4)) $((-1>>1))
### logical operators
echo $((1&&0)) $((1||0)) $((!1)) $((!0)) $((2&&3)) $((0||0))
### conditional operator
echo $((1?2:3)) $((0?2:3)) $((1?(0?4:5):6)) $((2>1?3*2:7))
### power
echo $((2**10)) $((2**0)) $((2**3**2)) $((-2**2)) $((3*2**2))
### variables with and without a dollar
x=5; y=x; echo $((x+1)) $(($x+1)) $((y+1)) $((unset+1)) $((x*x))
### an expression as the value of a variable
x='1+2'; echo $((x*2)) $(($x*2))
### assignments
echo $((x=5)) $x $((x+=2)) $((x-=1)) $((x*=3)) $((x/=2)) $((x%=5)) $((x<<=2)) $((x>>=1)) $((x|=1)) $((x&=6)) $((x^=3)) $x
### increments
x=5; echo $((x++)) $x $((++x)) $x $((x--)) $((--x)) $x $((x++ + ++x))
### comma
echo $((1,2,3)) $((x=1,x+1)) $x
### octal and hexadecimal numbers
echo $((010)) $((0x1f)) $((0XFF)) $((0)) $((00))
### numbers with a base
echo $((2#101)) $((16#ff)) $((36#z)) $((8#17))
### numbers wrap at 64 bits
echo $((9223372036854775807+1)) $((9223372036854775807*2)) $((-9223372036854775807-2)) $((1<<63)) $((1<<64))
### large numbers are exact
echo $((123456789*987654321)) $((1234567890123456789+1)) $((9007199254740993))
### spaces and lines in an expression
echo $((  1
 +   2 )) $(( ))
### an empty expression is zero
x=; echo $(()) $((x)) $(($x))
### nested substitutions
x=2; echo $(($(echo 3)*`echo 4`+${x}+${#x})) $((${unset:-7}+1))
### division by zero
echo a; echo $((1/0)); echo not here
### remainder by zero
echo $((1%0)); echo not here
### a syntax error
echo $((1+)); echo not here
### an invalid octal number
echo $((08)); echo not here
### an unknown character
echo $((1@2)); echo not here
### a decimal point
echo $((1.5)); echo not here
### a missing parenthesis
echo $(((1+2)); echo not here
### two operands without an operator
echo $((1 2)); echo not here
### an assignment to a number
echo $((1=2)); echo not here
### in conditions
x=3; while [ $((x-=1)) -gt 0 ]; do echo $x; done; [ $((x==0)) = 1 ] && echo zero
### a quoted expression
echo "$((1+1)) $((2*2))" "a$((1))b"
### signs
echo $((-5)) $((+5)) $((- -5)) $((-(-5))) $((!!5)) $((-+-5)) $((5--3))
### let
let x=1+2; echo $x $?; let 'x = x * 2' y=x+1; echo $x $y; let 0; echo $?; let x-=6; echo $?
### precedence of all operators
echo $((1|2&3^4<<1+2*3)) $((1<2==1)) $((1+2<<3)) $((!1+1)) $((~1&3)) $((1||0&&0)) $((2*3%4))
### expressions use positional parameters
set -- 4 5; echo $(($1*$2)) $(($#+1)) $(($1$2+1))
### a loop with a counter
i=0; s=0; while [ $i -lt 100 ]; do i=$((i+1)); s=$((s+i)); done; echo $s
### Fibonacci numbers
f() { if [ $1 -lt 2 ]; then echo $1; else echo $(($(f $(($1-1)))+$(f $(($1-2))))); fi; }; f 8
### greatest common divisor
a=1071 b=462; while [ $b -ne 0 ]; do t=$((a%b)); a=$b; b=$t; done; echo $a
### double parentheses are nested subshells
((1+1)); echo $?
