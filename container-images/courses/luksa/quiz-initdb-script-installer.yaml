# An init container that puts a script with six questions where MongoDB finds it at its first start.
image: luksa/quiz-initdb-script-installer
describedTags: ["0.1"]
sizeMB: 1
contents: busybox
args: command
command: [sh, -c, "cp /insert-questions.js /initdb.d/ && echo 'The script is in /initdb.d'"]
files:
  /insert-questions.js: |
    db.getSiblingDB("kiada").questions.insertMany([
      { id: 1, text: "What chooses the node of a pod?", answers: ["the scheduler", "the kubelet"], correctAnswerIndex: 0 },
      { id: 2, text: "What starts a container?", answers: ["etcd", "the kubelet"], correctAnswerIndex: 1 },
      { id: 3, text: "Where are objects stored?", answers: ["in etcd", "on each node"], correctAnswerIndex: 0 },
      { id: 4, text: "What has a stable address?", answers: ["a pod", "a Service"], correctAnswerIndex: 1 },
      { id: 5, text: "Which probe causes a restart?", answers: ["liveness", "readiness"], correctAnswerIndex: 0 },
      { id: 6, text: "What outlives its pod?", answers: ["an emptyDir", "a claim"], correctAnswerIndex: 1 }
    ])
