# Questions that a page of the manual or a command answers, in the words of those who ask. The search knows the titles already.
learn/tour:
  - How do I get started?
  - First steps with kubelab
  - Where are the sample or example manifests?
learn/course:
  - Where should a beginner start?
  - Which learning path should I choose?
  - Where is my progress saved?
  - Move my progress to another computer
  - Repeat the questions that I got wrong
  - Where do I start learning?
  - What are drills?
  - I am stuck in a lesson
  - See the solution of a task
learn/project:
  - Start the café project
  - Write a whole application myself
learn/exams:
  - Practise for the CKA or CKAD
  - How is a mock exam scored?
learn/cluster-view:
  - Watch the steps after I apply a manifest
  - Follow a manifest through the API server, scheduler and kubelet
  - Show the architecture diagram
  - Look inside a pod
learn/what-if:
  - Compare two runs with different settings
  - Run the same minute twice with another setting
  - Try an edit on a copy before I apply it
learn/terminal:
  - Do I need to install Docker or kubectl?
  - Does it run on a computer that has no Docker?
  - Which commands does the terminal have?
teach/homework:
  - Hand in my work
  - Collect and grade the homework of a class
  - Can students cheat?
teach/teachers:
  - Create a lesson or exercise for my students
  - Give a class the course as a single HTML file
use/editor:
  - Check my YAML for mistakes while I type
  - Apply a manifest from the editor
use/tree:
  - Browse the objects of the cluster in a tree
use/helm:
  - Can I install a Helm chart?
  - Can I use or test my Kustomize overlays?
use/versions:
  - Switch the version of Kubernetes
  - Turn on a feature gate
use/verdicts:
  - What does assumed mean?
  - Find out why my application is broken
use/traffic:
  - Generate traffic or load for a Service
use/try:
  - Would my repository or project run?
  - Test my own manifests before I deploy them
  - Deploy to a real cluster
use/changes:
  - What would my branch or pull request break?
  - Compare my branch with main
  - Test a chart or overlay before I merge it
use/rehearsals:
  - Does a rollout or drain cause downtime?
use/faults:
  - Break a component on purpose
  - Break, crash or kill the scheduler
  - Break, crash or kill the API server
  - Break, crash or kill etcd
  - Break the kubelet or a controller
  - Simulate a failure of a node
  - Take a worker node down to show what happens
  - Simulate a network partition
use/time:
  - Pause the cluster
  - Slow down or speed up the cluster
  - Go back in time
  - Undo a mistake or a delete
  - Save the cluster and load it later
  - Fast-forward or skip time
use/sharing:
  - Is my cluster kept after I close the window?
  - Send my cluster to a friend or colleague
  - Let a coworker look at my broken cluster
use/minikube-and-kind:
  - Does minikube start work here?
  - Does kind create cluster work here?
use/downloads:
  - Does it send any data?
  - Does it need the internet?
  - What does it download?
use/images:
  - Does the code of my image really run?
  - Do containers run real code?
  - Which programs can run in a container?
  - Which images are supported or simulated?
  - Can pods reach the real internet?
  - Can I build my own Dockerfile?
use/open-app:
  - See the page of my application
  - View my app in a browser
  - Watch or follow a request on its way to a pod
  - Which pod answered or served my request?
use/own-machines:
  - Start a cluster with three control plane nodes
use/kubeadm:
  - Restart kube-apiserver with another flag
use/operators:
  - Run or test my own operator
  - Can I try Istio?
use/keys:
  - Which ports does it open on my computer?
  - Is it safe on a shared computer?
  - Does it collect telemetry?
  - Does it send my data to the internet?
use/web-app:
  - Use it without installing anything
  - Use it in a browser without VS Code
use/troubleshooting:
  - Report a bug
reference/command:
  - Install the extension or the CLI
reference/check:
  - Check my YAML files for mistakes
  - Lint or validate the manifests of a folder
  - Find invalid fields and broken references
reference/serve:
  - Connect my own or real kubectl
  - Connect k9s or another client
  - Get a kubeconfig for the simulated cluster
reference/ci:
  - Run it in CI or a pipeline
  - Run it in GitHub Actions
reference/coverage:
  - Which features are missing or simplified?
  - What is not simulated?
  - What is not supported compared to a real cluster?
reference/accuracy:
  - How close is it to a real cluster?
  - Can I trust the results?
reference/performance:
  - How many nodes can the cluster have?
  - How many pods can it handle?
  - Run thousands of nodes or pods
  - How large can a cluster be?
  - How fast does a cluster start?
  - How much memory does it need?
kubelab.addWorker:
  - Add more nodes to the cluster
kubelab.switchMachine:
  - Turn off or shut down a node
kubelab.reset:
  - Reset everything
  - Start over with a fresh cluster
kubelab.applyFile:
  - Apply a manifest
reference/kubectl:
  - Which kubectl commands are supported or implemented?
