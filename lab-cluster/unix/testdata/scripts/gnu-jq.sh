### jq adds, subtracts, multiplies and divides values of each type
jq -nc 'null + 1, 1 + null, 1 + 2, "a" + "b", [1] + [2], {a: 1} + {a: 2, b: 3}'
jq -nc '3 - 1, [1, 2, 1, [3]] - [1, [3]]'
jq -nc '2 * 3, "ab" * 2, "ab" * 1, "ab" * 0, "ab" * -1, "ab" * 0.5'
jq -nc '{a: {b: 1}, c: {d: 1}, e: 1} * {a: {c: 2}, c: 2, e: {f: 1}}'
jq -nc '7 / 2, "a,b" / ",", "" / ",", 7 % 3, -7 % 3, 7 % -3, 7.9 % 2.9'
jq -nc '1 + "a"'; echo $?
jq -nc '"a" + 1'; echo $?
jq -nc '[] + {}'; echo $?
jq -nc '{} + []'; echo $?
jq -nc '[] - 1'; echo $?
jq -nc '1 - []'; echo $?
jq -nc '"a" - "a"'; echo $?
jq -nc '{} * 1'; echo $?
jq -nc '1 * {}'; echo $?
jq -nc '"a" * "a"'; echo $?
jq -nc '"a" / 1'; echo $?
jq -nc '1 / "a"'; echo $?
{ jq -nc '"a" % 1'; } 2>/dev/null; echo $?
{ jq -nc '1 % "a"'; } 2>/dev/null; echo $?
jq -nc '1 as $x | 0 as $y | $x / $y'; echo $?
jq -nc '1 as $x | 0.5 as $y | $x % $y'; echo $?
jq -nc '"123456789" + 1'; echo $?
{ jq -nc '"1234567890123456" + 1'; } 2>/dev/null; echo $?
jq -nc '0, -(1, 2), -(-1)'
{ jq -nc '0, -"a"'; } 2>/dev/null; echo $?
### jq orders all values
jq -nc '[{}, [], "a", 1, true, false, null] | sort'
jq -nc '[[2], [1, 2], [1], [], [1, 1]] | sort'
jq -nc '[{b: 1}, {a: 2}, {a: 1, b: 1}, {a: 1}, {}] | sort'
jq -nc '["b", "a", "B", "ab", "a"] | sort, unique, min, max'
jq -nc '[1 < 1, 1 <= 1, 1 > 1, 1 >= 1, 1 < 2, 2 <= 1, 2 > 1, 1 >= 2, 1 == 1, 1 != 1, 1 != 2]'
jq -nc '["a" < "a", "a" == "a", "b" > "a", true > false, true == true, true < 0, null < false, [] == [], [1] > [], {} == {}, {a: 1} == {a: 2}]'
jq -nc '[nan < 1, 1 < nan, nan == nan, nan < nan]'
jq -nc '[] | min, max, min_by(.), max_by(.), unique, add'
jq -nc '[{a: 1, b: 1}, {a: 2, b: 2}, {a: 1, b: 3}, {a: 2, b: 4}] | min_by(.a), max_by(.a), sort_by(-.a), group_by(.a), unique_by(.a), sort_by(.a, -.b)'
jq -nc '{} | sort'; echo $?
{ jq -nc '1 | sort_by(.)'; } 2>/dev/null; echo $?
### jq reads indexes and slices
jq -nc '[1, 2, 3] | .[0], .[2], .[3], .[-1], .[-3], .[-4]'
jq -nc '[1, 2, 3, 4] | .[1:3], .[:2], .[2:], .[-2:], .[:-1], .[3:1], .[-9:9], .[0:0], .[1.2:2.5], .[null:2]'
jq -nc '"aébc" | .[1:3], .[-1:], .[:0], length, utf8bytelength'
jq -nc 'null | .a, .[0], .[1:2], .a.b'
jq -nc '[1, 2, 1, 2, 1] | .[[1, 2]], .[[3]], indices(1), index(2), rindex(2), indices([2, 1])'
jq -nc '[1, null] | indices([null, null])'
jq -nc '"a,b,,c" | indices(","), index(","), rindex(","), index("x"), indices(",,")'
jq -nc 'null | index("a"), indices("a")'
{ jq -nc '1 | index("a")'; } 2>/dev/null; echo $?
{ jq -nc '"a" | index(1)'; } 2>/dev/null; echo $?
jq -nc '{a: {b: [1]}} | .a.b[0], ."a"."b", .["a"].b, .a["b"][], .x?, .a.b.c?'
jq -nc '1 | .a'; echo $?
jq -nc '{} | .[0]'; echo $?
jq -nc '[] | .a'; echo $?
jq -nc '"a" | .[0]'; echo $?
jq -nc '{} | .[1:]'; echo $?
jq -nc '[] | .["a":]'; echo $?
jq -nc 'true | .[]'; echo $?
{ jq -nc 'null | .[]'; } 2>/dev/null; echo $?
jq -nc 'null | .[true]'; echo $?
jq -nc '[1, [2]] | [.[]?], [.[][]?], [..]'
jq -nc '[{a: null}, {a: [1]}, 2, {a: [3]}] | [.[].a?], [.[].a?[]?], [(.[].a)?], [.[0, 1]["a", "b"]?]'
jq -nc '[[1], 2, [3]] | [path(.[][]?)], (.[][]? += 1)'
jq -nc '1 | .a.b?'; echo $?
### jq assigns to paths
jq -nc 'null | .a.b = 1, .[2] = 1, .[0] = 1, .[1:2] = [1]'
jq -nc '[1, 2, 3] | (.[-1] = 9), (.[-3] = 9), (.[4] = 9), (.[1:] = [7]), (.[2:1] = [7]), (.[:1] |= . + .)'
jq -nc '[1] | .[-2] = 1'; echo $?
jq -nc '[1] | .[0:1] = 1'; echo $?
jq -nc '[1] | .a = 1'; echo $?
jq -nc '{} | .[0] = 1'; echo $?
jq -nc '{} | .[0:1] = []'; echo $?
jq -nc '{a: 7, b: null} | (.a += 1), (.a -= 1), (.a *= 2), (.a /= 2), (.a %= 4), (.a //= 1), (.b //= 1), (.a = (1, 2)), (.b = .a), (.a |= . + 1)'
jq -nc '{a: 1, b: 2} | .a |= empty'
jq -nc '[1, 2, 3] | (.[] | select(. > 1)) |= . * 10'
jq -nc '{a: [1]} | (if .a then .a else .b end) = 2, ((.b // .a) = 3), (first(.a, .b) = 4), (getpath(["x", "y"]) = 5)'
jq -nc '1 | (. + 1) = 2'; echo $?
jq -nc '{a: [1, {b: 2}]} | [paths], [leaf_paths], [paths(type == "number")], [path(..)], path(.a[1].b), path(.a[1:])'
jq -nc '1 | [paths], [paths(true)]'
jq -nc '{a: {b: 1}} | getpath(["a", "b"]), getpath(["x", "y"]), getpath([]), setpath(["a", "c"]; 2), setpath([]; 1), delpaths([["a", "b"], ["x"]])'
jq -nc 'getpath(1)'; echo $?
jq -nc 'setpath(1; 1)'; echo $?
{ jq -nc '{} | delpaths([1])'; } 2>/dev/null; echo $?
{ jq -nc '{} | delpaths(1)'; } 2>/dev/null; echo $?
jq -nc '[0, 1, 2, 3] | del(.[0]), del(.[-1]), del(.[0, 2]), del(.[1:3]), del(.[9]), del(.)'
jq -nc '{a: {b: 1, c: 2}} | del(.a.b), del(.x.y), del(.a, .b)'
jq -nc 'null | del(.a)'
{ jq -nc '[] | delpaths([["a"]])'; } 2>/dev/null; echo $?
{ jq -nc '{} | delpaths([[0]])'; } 2>/dev/null; echo $?
{ jq -nc '1 | delpaths([["a"]])'; } 2>/dev/null; echo $?
### jq controls the flow
jq -nc '[true and (true, false), false and error, (true, false) or false, null or 1, (null, 1 | not)]'
jq -nc '[(null, false) // 1], [(null, 2, 3) // 1], [empty // 1]'
jq -nc '(1, 2, 3) | if . == 1 then "one" elif . == 2 then "two" else "many" end'
jq -nc 'try error("a") catch ., try error({b: 1}) catch .b, [try (1, error("x"), 2)], (try ("c" | error) catch .)'
jq -nc 'error("a")'; echo $?
jq -nc 'error({b: 1})'; echo $?
jq -nc 'reduce (1, 2, 3) as $x (0; . + $x), reduce empty as $x (5; 1), reduce (1, 2) as $x (0; empty)'
jq -nc '[foreach (1, 2, 3) as $x (0; . + $x)], [foreach (1, 2) as $x (0; . + $x; [$x, .])]'
jq -nc 'reduce ([1, 2], [3, 4]) as [$a, $b] (0; . + $a * $b)'
jq -nc '[label $out | 1, 2, break $out, 3], [label $a | (label $b | 1, break $a), 2], [label $a | (label $b | 1, break $b), 2]'
jq -nc 'break $none'; echo $?
jq -nc '[limit(2; 1, 2, 3)], [limit(1; 1, 2)], [limit(5; 1)], [first(4, 5)], [last(4, 5)], [nth(1; 4, 5, 6)], [nth(0; 4, 5)], [first(empty)]'
{ jq -nc 'nth(-1; 1)'; } 2>/dev/null; echo $?
jq -nc '[4, 5] | first, last, nth(1), nth(2)'
jq -nc '1 | until(. > 100; . * 2), [while(. < 8; . * 2)], [while(false; 1)], until(true; 2)'
jq -nc '[range(3)], [range(0)], [range(1; 3)], [range(0; 6; 3)], [range(3; 0; -1)], [range(0; 3; -1)], [range(0, 1; 2, 3)], [range(3; 0; 0)]'
jq -nc 'range("a")'; echo $?
jq -nc 'range("a"; 1)'; echo $?
jq -nc 'isempty(empty), isempty(1, error("x"))'
jq -nc '2 | [recurse(. * .; . < 20)], [recurse(if . < 4 then . + 1 else empty end)]'
jq -nc '[[1]] | [recurse]'
### jq binds variables and defines functions
jq -nc '[1, [2], {c: 3}] as [$a, [$b], {$c}, $d] | [$a, $b, $c, $d]'
jq -nc '{a: {b: 1}, k: "a"} | . as {a: {b: $x}, "k": $y, ("k"): $z} | [$x, $y, $z]'
jq -nc '{a: [5]} as {$a: [$b]} | [$a, $b]'
jq -nc 'null as [$a] | $a'
jq -nc '1 as [$a] | $a'; echo $?
{ jq -nc '1 as {a} | 1'; } 2>/dev/null; echo $?
{ jq -nc '1 as 2 | 1'; } 2>/dev/null; echo $?
jq -nc '1 as $x | 2 as $y | 3 as $x | [$x, $y], {$x, $y}'
jq -nc '$none'; echo $?
jq -nc 'def f: 1; def f(a): a + 1; def f(a; b): a + b; f, f(1), f(2; 3)'
jq -nc 'def f($a; $b): [$a, $b, b]; f(1, 2; 3)'
jq -nc 'def fact: if . < 2 then 1 else . * (. - 1 | fact) end; 10 | fact'
jq -nc 'def f(g): def h: g | g; h; 2 | f(. * .)'
jq -nc 'def g: 1; def f(g): g; f(g + 1), g'
{ jq -nc 'def f(g): g(1); f(1)'; } 2>/dev/null; echo $?
jq -nc 'def f: 1; [range(2000) | f] | length'
jq -nc 'def f: 1;'
jq -nc 'none'; echo $?
jq -nc 'none(1; 2)'; echo $?
### jq builds arrays, objects and texts
jq -nc '{a: (1, 2), "b": 3, ("c", "d"): 4}'
jq -nc '{a: 1, b: 2} | {a, "b"}, {c: .a | tostring}, {"x\(.a)": 1}, {@base64 "a": 1}'
jq -nc '{}, [], [1, 2 | . + 1]'
{ jq -nc '1 as $x | {($x): 2}'; } 2>/dev/null; echo $?
jq -nc '"a\(1, 2)b\("c", [3])", "\t\u00e9\"\\\/"'
jq -nc '1 + 2 * 3 - 4 / 2, 2 - 1 - 1, 8 / 2 / 2, (1, 2) + (10, 20), null // null // 3, 1 < 2 and 2 < 1 or true'
jq -nc '1.50, .5, 1e3, 1E-2, 100000000000000000000, 0.0001, 0.00001, 1e15, 1e16, 1e17, 12e20, 1.5e-9, -1.25, 0'
jq -nc 'infinite, -infinite, nan, (0 * -1)'
### jq rejects a wrong program
{ jq -nc '1 +'; } 2>/dev/null; echo $?
{ jq -nc '(1'; } 2>/dev/null; echo $?
{ jq -nc '[1'; } 2>/dev/null; echo $?
{ jq -nc '{a: 1'; } 2>/dev/null; echo $?
{ jq -nc '{a: 1 b: 2}'; } 2>/dev/null; echo $?
{ jq -nc '.[1'; } 2>/dev/null; echo $?
{ jq -nc '.[1:2'; } 2>/dev/null; echo $?
{ jq -nc '.[:2'; } 2>/dev/null; echo $?
{ jq -nc '1 1'; } 2>/dev/null; echo $?
{ jq -nc '1 a'; } 2>/dev/null; echo $?
{ jq -nc '1 "a"'; } 2>/dev/null; echo $?
{ jq -nc '1 )'; } 2>/dev/null; echo $?
{ jq -nc '"a'; } 2>/dev/null; echo $?
{ jq -nc '"\(1"'; } 2>/dev/null; echo $?
{ jq -nc '"\q"'; } 2>/dev/null; echo $?
{ jq -nc 'if 1'; } 2>/dev/null; echo $?
{ jq -nc 'if 1 2 end'; } 2>/dev/null; echo $?
{ jq -nc 'if 1 then 2 else 3'; } 2>/dev/null; echo $?
{ jq -nc 'reduce 1'; } 2>/dev/null; echo $?
{ jq -nc 'reduce 1 as $x 0'; } 2>/dev/null; echo $?
{ jq -nc 'reduce 1 as $x (0)'; } 2>/dev/null; echo $?
{ jq -nc 'reduce 1 as $x (0; 1'; } 2>/dev/null; echo $?
{ jq -nc 'reduce 1 as $x (0; 1; 2)'; } 2>/dev/null; echo $?
{ jq -nc 'def f 1; 2'; } 2>/dev/null; echo $?
{ jq -nc 'def f: 1'; } 2>/dev/null; echo $?
{ jq -nc 'def f(a: 1; 2'; } 2>/dev/null; echo $?
{ jq -nc 'def 1: 1; 2'; } 2>/dev/null; echo $?
{ jq -nc 'label $a 1'; } 2>/dev/null; echo $?
{ jq -nc '1 as $x 2'; } 2>/dev/null; echo $?
{ jq -nc '[1] as [$a | 1'; } 2>/dev/null; echo $?
{ jq -nc '{} as {$a | 1'; } 2>/dev/null; echo $?
{ jq -nc 'then'; } 2>/dev/null; echo $?
{ jq -nc 'length(1'; } 2>/dev/null; echo $?
{ jq -nc '{(1: 2}'; } 2>/dev/null; echo $?
### jq works on arrays and objects
jq -nc 'null, -3, "ab", [1], {a: 1, b: 2} | length'
jq -nc 'true | length'; echo $?
jq -nc '{b: 1, a: 2} | keys, keys_unsorted, has("a"), has("c"), to_entries, add, map(. + 1), map_values(. + 1), with_entries(.value += 1)'
jq -nc '[5, 6] | keys, has(-1), has(0), has(1), has(2), map_values(. + 1), map(., .), reverse'
jq -nc '"a" | in({a: 1}), in({})'
jq -nc '1 | keys'; echo $?
jq -nc '[] | has("a")'; echo $?
jq -nc '{} | has(0)'; echo $?
{ jq -nc '1 | map(.)'; } 2>/dev/null; echo $?
{ jq -nc '1 | to_entries'; } 2>/dev/null; echo $?
jq -nc '1 | add'; echo $?
{ jq -nc 'null | flatten'; } 2>/dev/null; echo $?
jq -nc '{a: 1} | map_values(empty)'
jq -nc '[{key: "a", value: 1}, {name: "b", value: false}, {Key: "c", Value: 3}, {key: "d"}] | from_entries'
{ jq -nc '[1] | from_entries'; } 2>/dev/null; echo $?
{ jq -nc '[{key: [], value: 1}] | from_entries'; } 2>/dev/null; echo $?
{ jq -nc '[{key: {}, value: 1}] | from_entries'; } 2>/dev/null; echo $?
jq -nc '[[1, [2, [3]]]] | flatten, flatten(0), flatten(1)'
jq -nc '[] | flatten(-1)'; echo $?
jq -nc '[], [true], [false, 1], [null, false], [1, 2] | [any, all]'
jq -nc '[], [1, 2], [2, 3], [0, 1] | [any(. > 1), all(. > 1), any(.[]; . > 1), all(.[]; . > 1)]'
jq -nc '[1] | any(true, false), all(true, false)'
jq -nc '[[1, 2], [3]] | transpose'
jq -nc '[] | transpose'
jq -nc 'null | reverse'
jq -nc '{a: [1, {b: 2}]} | walk(if type == "number" then . + 1 else . end)'
jq -nc '[null, true, 1, "a", [], {}] | map(type), map(arrays), map(objects), map(iterables), map(scalars), map(values), map(nulls), map(booleans), map(numbers), map(strings)'
jq -nc '"abc" | contains("b"), contains("x"), inside("xabcx"), inside("a")'
jq -nc '[1, "ab", [2, 3]] | contains([1, "a"]), contains([1, 4]), contains([[3]]), contains([])'
jq -nc '{a: {b: 1}, c: null} | contains({a: {}}), contains({a: {b: 2}}), contains({c: null, d: null}), contains({})'
jq -nc '1 | contains(1), contains(2)'
jq -nc '1 | contains("a")'; echo $?
jq -nc '[] | contains({})'; echo $?
jq -nc '"a" | contains([])'; echo $?
### jq converts and computes numbers
jq -nc '1, "a", [1], null | tostring, tojson'
jq -nc '"1.5", 2, "1e2" | tonumber'
jq -nc '"a" | tonumber'; echo $?
{ jq -nc '"[]" | tonumber'; } 2>/dev/null; echo $?
jq -nc 'null | tonumber'; echo $?
jq -nc '"{\"a\": [1]}" | fromjson'
jq -nc '"{" | fromjson'; echo $?
{ jq -nc '"1 2" | fromjson'; } 2>/dev/null; echo $?
{ jq -nc '1 | fromjson'; } 2>/dev/null; echo $?
jq -nc '2.5, -2.5, 2.4 | [floor, ceil, round, trunc, fabs]'
jq -nc '(16 | sqrt, log2), (1000 | log10 | round), (1 | exp, log), pow(2; 10)'
jq -nc '1, 0, infinite, -infinite, nan | [isinfinite, isnan, isnormal]'
jq -nc '"a" | floor'; echo $?
### jq works on texts
jq -nc '"aBé" | ascii_downcase, ascii_upcase, explode, (explode | implode)'
jq -nc '"abab" | ltrimstr("ab"), ltrimstr("b"), rtrimstr("ab"), rtrimstr("a"), ltrimstr(1), rtrimstr(1), startswith("ab"), startswith("b"), endswith("ab"), endswith("a")'
jq -nc '1 | ltrimstr("a"), rtrimstr("a")'
jq -nc '1 | startswith("a")'; echo $?
jq -nc '"a" | startswith(1)'; echo $?
jq -nc '1 | endswith("a")'; echo $?
jq -nc '"a" | endswith(1)'; echo $?
jq -nc '"a, b" | split(", "), split("")'
jq -nc '1 | split("a")'; echo $?
jq -nc '"a" | split(1)'; echo $?
jq -nc '["a", 1, null, true] | join("-")'
jq -nc '[] | join(1)'
{ jq -nc '[[1]] | join("-")'; } 2>/dev/null; echo $?
{ jq -nc '[{}] | join("-")'; } 2>/dev/null; echo $?
{ jq -nc '1 | ascii_downcase'; } 2>/dev/null; echo $?
jq -nc '["a\"b", 1, null, true] | @csv, @tsv, @json, @text'
jq -nc '["a\tb\\\n\r"] | @tsv'
jq -nc '"<&\">" | @html, @html "<\(.)>"'
jq -nc '"a b/é-_.~" | @uri'
jq -nc '["a\u0027b", 1, null] | @sh, (.[0] | @sh)'
jq -nc '"", "a", "ab", "abc", "é" | @base64 | ., @base64d'
jq -nc '"*" | @base64d'; echo $?
{ jq -nc '1 | @csv'; } 2>/dev/null; echo $?
jq -nc '[[1]] | @csv'; echo $?
{ jq -nc '[{}] | @tsv'; } 2>/dev/null; echo $?
jq -nc '[[1]] | @sh'; echo $?
jq -nc '@none'; echo $?
### jq searches with regular expressions
jq -nc '"aBc" | test("b"), test("b"; "i"), test(["b", "i"]), test("a B # c"; "x"), test("B"; null)'
jq -nc '"a b" | test("a\\ b"; "x")'
jq -nc '"xéab ab" | [match("(?<first>a)(c)?(b)"; "g")], match("b")'
jq -nc '"a-1" | capture("(?<name>[a-z])-(\\d)"), capture("(?<name>A)"; "i")'
jq -nc '"a1b22" | [scan("\\d+")], [scan("([a-z])(\\d)")], [splits("\\d+")], split("\\d"; null)'
jq -nc '"abab" | sub("a"; "x"), gsub("a"; "x"), sub("A"; "x"; "gi"), gsub("(?<l>[ab])"; "\(.l)."), gsub("B"; ""; "i"), sub("z"; "x")'
jq -nc '1 | test("a")'; echo $?
{ jq -nc '"a" | test("(")'; } 2>/dev/null; echo $?
jq -nc '"a" | test("a"; "q")'; echo $?
### jq converts dates
jq -nc '1709210096 | todate, todateiso8601, gmtime, (gmtime | mktime, todate), strftime("%A %j %H:%M")'
jq -nc '1709210096.5 | gmtime'
jq -nc '"2024-02-29T12:34:56Z" | fromdate, fromdateiso8601, strptime("%Y-%m-%dT%H:%M:%SZ")'
jq -nc '"2024-02-29" | fromdate'; echo $?
{ jq -nc '1 | fromdate'; } 2>/dev/null; echo $?
{ jq -nc '"a" | todate'; } 2>/dev/null; echo $?
jq -nc 'now > 1700000000 and now < 9000000000'
### jq takes variables from its arguments
echo '1 [2]' > v.json; echo text > t
jq -nc --arg a 1 --argjson b '{"c": 1}' --slurpfile d v.json --rawfile e t '[$a, $b, $d, $e]'
jq -nc --arg a 1 '$ARGS' --args x y
jq -nc '$ARGS.positional' --jsonargs 1 '[2]'
echo 1 | jq -c '[., $ARGS.positional]' --args x
jq -c '$ARGS.positional' v.json
A=b jq -nc '$ENV.A, env.A'
{ jq -n --arg a; } 2>/dev/null; echo $?
{ jq -n 1 --arg; } 2>/dev/null; echo $?
{ jq -n --argjson a '{' 1; } 2>/dev/null; echo $?
jq -n --slurpfile a none 1; echo $?
echo '. + 1 # comment' > f.jq; echo 1 | jq -f f.jq
echo 1 | jq ''
jq --version
### jq formats its output
echo '{"b": [1, {}, []], "a": "é\u007f"}' > v.json
jq . v.json
jq -S --tab . v.json
jq --indent 1 . v.json
jq --indent 7 .b v.json
{ jq --indent 8 . v.json; } 2>/dev/null; echo $?
jq -ac '., {(.a): 1}' v.json
jq -r '.a, .b[0]' v.json
jq -j '.a, .b[0]' v.json
jq -ne 'false, 1'
jq -ne '1, null'; echo $?
jq -ne false; echo $?
jq -ne empty; echo $?
### jq reads values, lines and several files
printf '1 2\n3' > a; printf 'x\n\ny' > b
jq -sc . a
jq -sc . </dev/null
jq -R . b
echo x | jq -R .
jq -Rs . b
jq -nc '[inputs]' a
jq -nc 'input, [inputs]' a
{ jq -n input </dev/null; } 2>/dev/null; echo $?
jq -nR input b
printf '1\n"a"\n' | jq '. + 1'; echo $?
printf '%s' '"a""b"[1]{"c":"]\"\\"}1"d"true[]null false -1.5e2' | jq -c .
### jq says where its input is wrong
echo '[1,]' | jq -c .; echo $?
echo '{"a":1,}' | jq -c .; echo $?
{ echo '[1 2]' | jq -c .; } 2>/dev/null; echo $?
{ echo '{"a":1 "b":2}' | jq -c .; } 2>/dev/null; echo $?
{ echo '{"a" 1}' | jq -c .; } 2>/dev/null; echo $?
{ echo '{a:1}' | jq -c .; } 2>/dev/null; echo $?
printf '1\n\n  [2,\n x]' | jq -c .; echo $?
printf '[1' | jq -c .; echo $?
printf '[1,' | jq -c .; echo $?
printf '{' | jq -c .; echo $?
printf '{"a"' | jq -c .; echo $?
printf '{"a":1' | jq -c .; echo $?
{ printf '"a' | jq -c .; } 2>/dev/null; echo $?
{ printf '%s' '"\q"' | jq -c .; } 2>/dev/null; echo $?
printf '1x' | jq -c .; echo $?
{ printf ']' | jq -c .; } 2>/dev/null; echo $?
