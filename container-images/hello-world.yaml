# Prints a greeting and ends.
image: hello-world
sizeMB: 0.01
exit: { after: 10ms }
contents: none
executables: [/hello]
logs:
  - { line: "" }
  - { after: 1ms, line: "Hello from Docker!" }
  - { after: 2ms, line: "This message shows that your installation appears to be working correctly." }
