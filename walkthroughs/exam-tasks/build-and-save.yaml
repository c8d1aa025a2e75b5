title: Build an image and save it as an archive
items: [ckad/images]
lesson: images
minutes: 6
cluster: { kubernetes: "1.37" }
values:
  app: app
  colour: colour
  version: 2..9
  token: token
start: |
  mkdir -p /opt/<app>
  cat > /opt/<app>/Dockerfile <<'END'
  FROM busybox:1.36
  COPY report.sh /usr/local/bin/
  ENV THEME=plain
  CMD ["sh", "/usr/local/bin/report.sh"]
  END
  echo 'echo "report <token> in $THEME"' > /opt/<app>/report.sh
text: |
  The folder `/opt/<app>` has the sources of an image. Use `podman`.

  1. Change the Dockerfile, so that the image sets the variable `THEME` to `<colour>`.
  2. Build the image with the name `<app>` and the tag `<version>.0`.
  3. Save it in the OCI format as `/opt/answers/<app>.tar`.
  4. Run it once, and write its output to `/opt/answers/output.txt`.
goals:
  - title: The image has the name, the tag and the variable
    points: 2
    all:
      - run: podman run --rm localhost/<app>:<version>.0
        is: report <token> in <colour>
        about: the output of the image <app>:<version>.0 in podman
      - { file: /opt/<app>/Dockerfile, contains: <colour> }
      - run: podman inspect -f '{{.Config.Env}}' localhost/<app>:<version>.0
        about: the variables of the image
        contains: THEME=<colour>
  - title: The archive has the image, in the OCI format
    points: 2
    all:
      - run: tar tf /opt/answers/<app>.tar
        about: the files in /opt/answers/<app>.tar
        matches: ^oci-layout$
        wanted: an archive in the OCI format, which has the file oci-layout
      - run: tar tf /opt/answers/<app>.tar | grep "$(podman inspect -f '{{.Id}}' localhost/<app>:<version>.0 || echo none)"
        about: the image in /opt/answers/<app>.tar
        wanted: the image <app>:<version>.0
        failed: The archive does not have the image that is now named <app>:<version>.0.
  - title: The file has the output
    file: /opt/answers/output.txt
    is: report <token> in <colour>
solution: |
  cd /opt/<app>
  vi Dockerfile <<'DIFF'
  -ENV THEME=plain
  +ENV THEME=<colour>
  DIFF
  podman build -t <app>:<version>.0 .
  podman save --format oci-archive -o /opt/answers/<app>.tar <app>:<version>.0
  podman run --rm <app>:<version>.0 > /opt/answers/output.txt
explanation: |
  Without `--format oci-archive`, podman writes Docker's format. podman puts `localhost/` before a name without a registry. It does not share its images with docker.
