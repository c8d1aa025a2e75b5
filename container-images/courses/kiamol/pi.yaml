# Computes pi, either once or as a web server whose CPU time grows with the square of ?dp=.
# Simplified: it shows at most 1,000 digits.
image: kiamol/ch05-pi
describedTags: [latest]
sizeMB: 48
ports: [80]
portFrom: [ASPNETCORE_URLS]
startTime: 600ms
memory: 25Mi
contents: busybox
entrypoint: [dotnet, Pi.Web.dll]
command: [-m, console, -dp, "6"]
executables: [Pi.Web]
workingDir: /app
files:
  /app/Pi.Web.dll: ""
  /opt/kubelab/digits: |
    1415926535897932384626433832795028841971693993751058209749445923078164062862089986280348253421170679
    8214808651328230664709384460955058223172535940812848111745028410270193852110555964462294895493038196
    4428810975665933446128475648233786783165271201909145648566923460348610454326648213393607260249141273
    7245870066063155881748815209209628292540917153643678925903600113305305488204665213841469519415116094
    3305727036575959195309218611738193261179310511854807446237996274956735188575272489122793818301194912
    9833673362440656643086021394946395224737190702179860943702770539217176293176752384674818467669405132
    0005681271452635608277857713427577896091736371787214684409012249534301465495853710507922796892589235
    4201995611212902196086403441815981362977477130996051870721134999999837297804995105973173281609631859
    5024459455346908302642522308253344685035261931188171010003137838752886587533208381420617177669147303
    5982534904287554687311595628638823537875937519577818577805321712268066130019278766111959092164201989
  /usr/bin/dotnet: |
    #!/bin/sh
    [ -f "$1" ] || { echo "dotnet cannot start $1, because there is no such file." >&2; exit 145; }
    mode=console places=20 output=/pi.txt
    while [ $# -gt 0 ]; do
      case $1 in -m) mode=$2 ;; -dp) places=$2 ;; -o) output=$2 ;; esac
      shift
    done
    if [ "$mode" = web ]; then
      echo 'Starting the web server'
      [ "$(id -u)" = 0 ] || [ -n "$ASPNETCORE_URLS" ] ||
        echo 'kubelab: a user other than root may listen on port 80 here, as with containerd 2. Older runtimes refuse that.'
      exec Pi.Web
    fi
    sleep $((places * places / 692000000 + 1))
    pi=3.$(tr -d '\n' < /opt/kubelab/digits | head -c "$places")
    if [ "$mode" = file ]; then echo "$pi" > "$output" && echo "Saved $places places in $output"; else echo "$pi"; fi
routes:
  - path: [/, /pi]
    script: |
      places=${query_dp:-6}
      use_cpu $((places * places / 692000))
      echo "<h1>Pi to $places decimal places</h1><p>Computed by $HOSTNAME</p>"
      echo "<p style=\"overflow-wrap: anywhere\">3.$(tr -d '\n' < /opt/kubelab/digits | head -c "$places")</p>"
  - { path: /*, status: 404, type: text/plain, text: "There is no page {path}.\n" }
