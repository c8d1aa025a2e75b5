# The interpreter, on Debian with the tools of buildpack-deps. Without a command it reads its program from standard input.
image: python
tags:
  newest: ["3.15.0"]
  lines: ["3.14.2", "3.13.11", "3.12.12", "3.11.14", "3.10.19", "3.9.25", "3.8.20", "3.7.17", "3.6.15", "2.7.18"]
sizeMB: 370
command: [python3]
contents: debian
args: command
tools: [python3, python, pip, pip3, curl, wget, perl]
env: { PYTHON_VERSION: "{version}" }
