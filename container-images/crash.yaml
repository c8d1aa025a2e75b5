# Made for lessons: crashes after one second.
image: kubelab/crash
sizeMB: 5
tags:
  newest: ["1"]
exit: { after: 1s, code: 1, message: "panic: this image always crashes after one second" }
executables: [crash]
