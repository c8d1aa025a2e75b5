# Makes a CA and a server certificate in /certs, and a TLS Secret if CREATE_SECRET names one. Then it waits.
image: kiamol/ch15-cert-generator
describedTags: [latest]
sizeMB: 20
contents: busybox
args: command
command: [/start.sh]
tools: [openssl, kubectl]
workingDir: /certs
env:
  HOST_NAME: kiamol.local
  SAN: DNS:hello.kiamol.local,DNS:vweb.kiamol.local,DNS:todo.kiamol.local,DNS:todo2.kiamol.local,DNS:pi.kiamol.local
  EXPIRY_DAYS: "730"
files:
  /certs/: ""
  /start.sh: |
    #!/bin/sh
    echo "Making a certificate for $HOST_NAME ($SAN)"
    echo "subjectAltName=$SAN" > /tmp/names
    {
      openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=course-ca -days "$EXPIRY_DAYS" -keyout ca-key.pem -out ca.pem
      openssl req -newkey rsa:2048 -nodes -subj "/CN=$HOST_NAME" -keyout server-key.pem -out /tmp/request
      openssl x509 -req -in /tmp/request -CA ca.pem -CAkey ca-key.pem -days "$EXPIRY_DAYS" -extfile /tmp/names -out server-cert.pem
    } 2> /dev/null
    echo 'The certificate is in /certs'
    if [ -n "$CREATE_SECRET" ]; then
      mv server-cert.pem tls.crt
      mv server-key.pem tls.key
      base64 ca.pem | tr -d '\n' > ca.base64
      kubectl create secret tls "$CREATE_SECRET" --cert tls.crt --key tls.key &&
        kubectl label secret "$CREATE_SECRET" "kiamol=$SECRET_LABEL"
    fi
    trap exit TERM
    sleep infinity & wait
