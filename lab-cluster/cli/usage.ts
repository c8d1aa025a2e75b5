// The texts of `kubelab --help`.
import { TOOL_CHOICES } from '../manifests/project/delivery/delivery-types.ts';
import { manualReference } from '../base/text/manual-reference.ts';
import { TEST_USAGE } from '../features/cluster-commands/rehearsal-arguments.ts';
import { MAX_DRAWN_OBJECTS } from '../manifests/validation/picture/drawn-objects.ts';
import { WHAT_IF_USAGE } from '../features/cluster-commands/what-if-usage.ts';
import { CLUSTER_USAGE } from '../features/cluster-commands/usage.ts';
import {
  BASE_RELEASE,
  DEFAULT_POD_LIMIT,
  DEFAULT_PRESET,
  MAX_POD_LIMIT,
  NEWEST_RELEASE,
  presets,
  USUAL_NODE_SIZE,
} from '../index.ts';
import { CONFIRM_USAGE } from '../features/cluster-commands/confirm.ts';
import { EXPLAIN_USAGE } from '../features/cluster-commands/explain.ts';
import { TRY_USAGE } from '../features/cluster-commands/try-usage.ts';
import { AS_IN_CONFIG, RELEASE_SYNOPSIS, releaseUsage } from '../features/cluster-commands/release-arguments.ts';
import { INIT_USAGE } from './init-arguments.ts';

/** Kubernetes supports no more. */
export const MAX_NODES = 5000;

export const OVERVIEW = `kubelab simulates Kubernetes ${BASE_RELEASE.minor} to ${NEWEST_RELEASE.minor}. For manifests, charts and overlays:
  init [FOLDER]        write manifests from a Compose file or a Dockerfile
  try [FOLDER]         does it work? With --from main: does a change do harm?
  check FILE…          for a quick lint: errors and warnings, without a cluster
  run FILE…            to learn what each component does when you apply them
  test FILE…           once it works: find downtime in rollouts and failures
  confirm NEED…        answer a question of try: your cluster has that object
  draw FILE…           draw the application and its broken links as SVG
  explain FILE         print it with a plain note on each line that matters
Run a cluster:
  serve                serve it to kubectl, helm, other clients and a browser
  shell [SCRIPT]       open its simulated terminal, or run a script there
  envtest DIR          write KUBEBUILDER_ASSETS for an operator's Go tests
  replay FILE          run a session file again, and print its hash
  etcd snapshot …      inspect an etcd snapshot, or restore a cluster from it
Work with the cluster of "kubelab serve":
  why [KIND/NAME]      list what is broken, or explain the state of one object
  what-if FILE…        try an edit on a copy of the cluster before you apply it
  flow [ID|list]       print what your latest action caused, step by step
  packet KIND/NAME     send a packet to a Service or pod, and print its path
  traffic ACTION       send steady requests to a Service, Ingress or route
  fault ACTION         inject a fault, see its effect, and repair it
  machine|component …  stop or start a machine, or a part such as the scheduler
  worker|control-plane add or remove a node of that kind
  save FILE            save the cluster and its history as a session file
Teach:
  lesson check FOLDER  try a lesson that you have written
  grade FOLDER         grade the hand-ins of a class, or a learner's files
  page                 write the course, or your own lessons, as a web app
See also: kubelab COMMAND --help, kubelab help manual|WORDS, kubelab --version`;

const PRESET_LINES = presets
  .map(({ name, summary }) => `                       ${name.padEnd(8)} ${summary}`)
  .join('\n');

const NODE_SIZE_LINES = `  --node-cpus N      the CPUs of each node in a new cluster (default ${USUAL_NODE_SIZE.nodeCpus})
  --node-memory SIZE the memory of each of these nodes, such as 2Gi or 1500Mi (default ${USUAL_NODE_SIZE.nodeMemoryGi}Gi)`;

const RUN_USAGE = `kubelab run FILE… [--until CONDITION] [--fail NODE] [--seed N] [--nodes N] [--max-nodes N] [--preset NAME]
  [--runtime NAME] [--pod-limit N] [--etcd-members N] [--images DIR] [--trace FILE] [--sequence FILE] [--all]
  [--node-cpus N] [--node-memory SIZE] [--values FILE] [--set KEY=VALUE] [--release NAME] [--namespace NAME]
  ${RELEASE_SYNOPSIS}

Applies manifests to a new simulated cluster, runs it until it has nothing left to do, and prints what each component did.
FILE is a YAML or JSON file of at most 32 MB, a pattern such as *.yaml, or - for standard input.
It can also be a Helm chart (its folder, Chart.yaml or .tgz), which is installed as a release, a kustomize overlay, or a folder
that has any of these.

  --until CONDITION  run until the condition holds; fail if it does not within 10 simulated minutes:
                       deployment/web:ready            all pods of the workload are updated and ready
                       pod/web-0:condition=Ready       a condition is True
                       service/web:status.loadBalancer.ingress.0.ip   a field is set
                       deployment/web:status.readyReplicas=3          a field has a value
                       pod/web-0:deleted               the object is gone
                       30s                             this much simulated time has passed (s, m or h; at most 24h)
                     put a namespace other than default before the name: pod/shop/web-0:deleted
  --fail NODE        then switch off this node, for example node-1, and show how the cluster replaces its pods
  --seed N           another seed gives another history; the same seed gives the same one (default 1)
  --nodes N          number of worker nodes, 1 to ${MAX_NODES} (default 3, or 1 with the preset cka)
${NODE_SIZE_LINES}
  --max-nodes N      let an autoscaler add worker nodes for pods without room, up to N (default: it adds none)
  --pod-limit N      the most pods that the cluster accepts, with those of kube-system: up to ${MAX_POD_LIMIT} (default ${DEFAULT_POD_LIMIT}).
                     A higher limit needs 40 KB of Node's heap for each pod
  --etcd-members N   run 1, 3 or 5 members of etcd on machines of their own (default: as the preset has them)
  --preset NAME      what the cluster is like (default ${DEFAULT_PRESET.name}):
${PRESET_LINES}
  --runtime NAME     container runtime of the nodes: containerd (default), cri-o or docker
  --images DIR       more image files, besides those in .kubelab/images, that describe your own images (${manualReference('use/images')})
  --trace FILE       write every step to FILE as JSON
  --sequence FILE    write a sequence diagram of the main steps to FILE as SVG
  --all              print every step with what it saw, decided and wrote. Without it, a terminal gets only the steps that
                     matter, in colour unless NO_COLOR is set. A pipe or a file always gets all
  --values FILE      values on top of the chart's own; short: -f FILE. Repeat it for several files
  --set KEY=VALUE    a value on top of those, as in helm. Repeat it for several values
  --release NAME     the name of the release (default: that of the chart's folder)
  --namespace NAME   the namespace of the release and of objects that name none; short: -n NAME. It is created if needed
${releaseUsage(21, AS_IN_CONFIG)}

Exits with 0 if the cluster got that far, otherwise with 1.`;

const DOWNLOAD_USAGE = `Nothing is downloaded from the real internet unless you allow it (${manualReference('use/downloads')}):
  --allow-downloads      download public files and charts over HTTPS, without your credentials, through your proxy.
                         If only DHCP or a Windows VPN connection sets the proxy, kubelab bypasses it: set HTTPS_PROXY
  --allow-address A,B    also allow these private host names, IP addresses or CIDR ranges. A proxy may resolve these names
  --download-cache FILE  keep the downloads in FILE. Without --allow-downloads, take them from there`;

const CHANGE_USAGE = `With --from, it shows what a change does: it runs the old version, applies your files over it as your tool would, and restarts
the pods. It lists what is deleted, rejected, unavailable or replaced, worst first. Only new mistakes and new questions stop it.

  --from OLD            a Git revision such as main or HEAD, or a folder. For a branch, the merge base counts
  --tool NAME           what deploys the files, if kubelab detects the wrong one: ${TOOL_CHOICES.join(', ')}
  --format markdown     a comment for a pull request. kubelab does not post it
  --ignore EFFECT:NAME  accept an effect that you intend, such as data-deleted:cache`;

const FLAGS_OF_RUN = `It also takes these flags of "kubelab run": --until CONDITION, --fail NODE, --nodes N, --max-nodes N, --preset NAME,
--node-cpus N, --node-memory SIZE, --runtime NAME, --pod-limit N, --etcd-members N, --trace FILE and --sequence FILE.
Without --nodes and --max-nodes, the nodes are as many as the application needs, and as large unless you choose their size.
--until, --fail, --trace and --sequence do not work with --from.`;

const SHELL_USAGE = `kubelab shell [SCRIPT] [--preset NAME] [--files DIR] [--nodes N] [--seed N] [--runtime NAME] [--images DIR]
  [--node-cpus N] [--node-memory SIZE] ${RELEASE_SYNOPSIS}

Opens the simulated terminal on a new cluster: bash with kubectl, curl, and ssh to the nodes. No command runs on your computer.
With SCRIPT, - or a pipe, it runs that script as fast as it can, for at most 2 simulated hours. Otherwise you type, until exit or Ctrl-D.

  --preset NAME      what the cluster is like (default ${DEFAULT_PRESET.name}):
${PRESET_LINES}
  --files DIR        copy the content of DIR into the working folder: at most 2000 files and folders, with 16 MB together.
                     Nothing is written back
  --nodes N          number of worker nodes, 1 to ${MAX_NODES} (default 3, or 1 with the preset cka)
${NODE_SIZE_LINES}
  --seed N           another seed gives another history (default 1)
  --runtime NAME     container runtime of the nodes: containerd (default), cri-o or docker
  --images DIR       more image files, besides those in .kubelab/images, that describe your own images (${manualReference('use/images')})
${releaseUsage(21)}

${DOWNLOAD_USAGE}

Exits with the code of the script or the shell, with 124 if it has stopped the script, and with 1 if it cannot start.`;

const SERVE_USAGE = `kubelab serve [--port N] [--kubeconfig FILE] [--nodes N] [--max-nodes N] [--preset NAME] [--runtime NAME] [--speed X|max]
  [--seed N] [--data DIR] [--images DIR] [--audit-log FILE] [--session FILE] [--import FILE] [--history MB] [--etcd-members N] [--etcd-port N] [--etcd-quota-bytes N]
  [--etcd-tls] [--new-keys] [--allow-ports N,N] [--pod-limit N] [--node-cpus N] [--node-memory SIZE]
  ${RELEASE_SYNOPSIS}

Runs a simulated cluster on https://127.0.0.1 for kubectl, helm and other clients, until you press Ctrl-C.
When the cluster answers, it prints one line of JSON: {"ready":true,"server":"https://…","kubeconfig":"…","pid":N,"kubernetes":"v…"}
Services of type LoadBalancer and NodePort get a port on 127.0.0.1, which it prints to standard error.

  --port N           port to listen on (default 0: any free port)
  --kubeconfig FILE  add this cluster to FILE, for example ~/.kube/config, and make it the current context. The other
                     entries stay. At the end the command removes its own entries and leaves no context current
                     (default: a separate file, whose path is in the line of JSON)
  --nodes N          number of worker nodes, 1 to ${MAX_NODES} (default 3, or as saved in the data directory)
${NODE_SIZE_LINES}
  --max-nodes N      let an autoscaler add worker nodes for pods without room, up to N, and remove them when they are not
                     needed for 10 minutes (default: the number of nodes stays the same)
  --pod-limit N      the most pods that the cluster accepts, with those of kube-system: up to ${MAX_POD_LIMIT} (default ${DEFAULT_POD_LIMIT}).
                     A higher limit needs 40 KB of Node's heap for each pod
  --etcd-members N   run 1, 3 or 5 members of etcd on machines of their own (default: as the preset has them, or as saved
                     in the data directory). With another number than the saved one, the data moves to new members
  --preset NAME      what the cluster is like (default ${DEFAULT_PRESET.name}, or as saved in the data directory):
${PRESET_LINES}
  --runtime NAME     container runtime of the nodes: containerd, cri-o or docker (default containerd, or as saved)
${releaseUsage(21, `${NEWEST_RELEASE.minor}, or as saved`)}
  --seed N           another seed gives another history (default 1, or as saved in the data directory)
  --speed X          simulated seconds per real second, 0.01 to 1000 (default 1). With max, the cluster runs as fast as it
                     can while it has something to do, and its clock stands still in between
  --data DIR         save the cluster in DIR and continue from there at the next start (default: save nothing)
  --images DIR       more image files, besides those in .kubelab/images, that describe your own images (${manualReference('use/images')})
  --audit-log FILE   append every request to FILE as an audit.k8s.io/v1 event. Secrets are replaced by REDACTED. The file
                     grows without limit; remove it while no server uses it
  --session FILE     continue the cluster of a session file, which "kubelab save" or the editor has written
  --import FILE      first create the objects of another cluster: the output of kubectl get -o yaml or -o json
  --new-keys         replace the keys of a saved cluster or session. Its tokens and signed certificates end (${manualReference('use/keys')})
  --allow-ports N,N  let a cluster from a session file or import call webhooks and APIServices on these ports of this computer
  --history MB       memory for the requests that "kubelab save" puts into a session file (default 16). When it is full,
                     the file gets only the stored state
  --etcd-port N      let etcdctl and other clients of etcd connect to this port of 127.0.0.1 (0: any free port; default: no
                     port). The line of JSON names it as "etcd". Without --etcd-tls, every user of the computer can use it
  --etcd-tls         clients of etcd need ca.crt, admin.crt and admin.key of the data directory (${manualReference('use/etcd')})
  --etcd-quota-bytes N  etcd raises the alarm NOSPACE when its database would grow beyond N bytes (default 2147483648)

Like a real API server, this one keeps the last five to ten minutes of history.`;

const SAVE_USAGE = `kubelab save FILE [--kubeconfig FILE] [--context NAME]

Saves a served cluster as a session file: its stored state, its settings, and the inputs that led there (${manualReference('use/sharing')}).
The file holds the cluster's Secrets and keys without encryption. "kubelab serve --session FILE" and the editor open it.

  --kubeconfig FILE  the kubeconfig of the served cluster (default: $KUBECONFIG, or ~/.kube/config)
  --context NAME     its context (default: the current one)`;

const REPLAY_USAGE = `kubelab replay FILE

Runs the inputs of a session file again, and prints the hash of the history.
If another release wrote the file and the hash differs, it starts the file's stored state instead, and says so.

Exits with 1 if the file cannot be opened, or if this release wrote it and the hash differs.`;

const CHECK_USAGE = `kubelab check FILE… [--format text|json|sarif|github] [--unchecked error|note] [--strict] [--complete]
  [--ignore NAMES] [--schemas DIR] [--images DIR] [--skip-other-files] [--kubeconfig FILE] [--context NAME]
  [--values FILE] [--set KEY=VALUE] [--release NAME] [--namespace NAME]
  ${RELEASE_SYNOPSIS}

Prints what the editor reports in manifests, by the rules of the Kubernetes API server. It also warns about what is valid
but will fail, may fail or can hang, such as a selector that matches no pod. Nothing is started.
A summary on standard error says what was not checked, and what the cluster must already have.

  FILE               a file of at most 32 MB, - for standard input, a pattern such as *.yaml, or a folder: all .yaml, .yml and
                     .json files in it and below, and what its Flux and Argo CD objects name. A Helm chart (its
                     folder, one of its files, or a .tgz) and a kustomize overlay (its folder, or a file that it lists)
                     are rendered as a whole, also inside a folder
  --format FORMAT    text (default): FILE:LINE:COLUMN: SEVERITY: MESSAGE, then the quick fixes that the editor offers.
                     json: a list of {file, line, column, endLine, endColumn, severity, rule, message, explanation, fixes}.
                     sarif: SARIF 2.1.0, for code scanning. github: annotations for GitHub Actions
  --unchecked HOW    error (default) or note: how to report manifests that cannot be checked. These are templates outside
                     a chart, bases from the internet, and custom resources of a kind without a schema
  --strict           all warnings count as errors
  --complete         the files are all there is: an object that they need and do not have is an error
  --schemas DIR      JSON schemas of more custom kinds, in one of kubeconform's layouts. Common kinds are built in
  --skip-other-files for pre-commit hooks: skips named files of other tools, and succeeds without objects.
                     A file of a base then stands for the overlays that use it
  --ignore NAMES     switches these warnings off, with commas between them. In a file: # kubelab-ignore: NAME
  --images DIR       more image files, besides those in .kubelab/images, that describe your own images
  --kubeconfig FILE  also uses the objects of the cluster from "kubelab serve" that this file leads to
  --context NAME     the same for this context of your kubeconfig. Without these two flags, no cluster is contacted
  --values FILE      values on top of the chart's own; short: -f FILE. Repeat it for several files
  --set KEY=VALUE    a value on top of those, as in helm. Repeat it for several values
  --release NAME     the name of the release (default: that of the chart's folder)
  --namespace NAME   the namespace of the release; short: -n NAME (default: default)
${releaseUsage(21, `that of the served cluster, ${AS_IN_CONFIG}`)}

The files that you name form one application, and so do the files of each subfolder, each chart and each overlay.
A problem of a chart or an overlay is reported at the value, template, patch or resource where you can repair it.

Exits with 1 if there are errors, if something will fail in any cluster, if a file or manifest cannot be checked, or if there is no
object to check. Otherwise it exits with 0. The other warnings count only with --strict.`;

const DRAW_USAGE = `kubelab draw FILE… [--output FILE] [--level names|pods|labels] [--theme auto|light|dark] [--namespace NAME]
  [--size WIDTHxHEIGHT] [--ignore NAMES] [--images DIR] [--values FILE] [--set KEY=VALUE] [--release NAME]
  ${RELEASE_SYNOPSIS}

Draws the application in manifests: what it consists of, what calls what, and which links are broken, with file and line.
Nothing is started. All files form one picture, of at most ${MAX_DRAWN_OBJECTS} objects.

  FILE                 a file, - for standard input, a pattern, a folder, a chart or an overlay, as for "kubelab check"
  --output FILE        write the picture to this .svg file; short: -o FILE (default: standard output)
  --level LEVEL        names: one row for each workload. pods: with its pods. labels: with their labels and the selectors
  --theme THEME        auto (default) follows the light or dark setting of the reader's browser
  --namespace NAME     the namespace of objects that name none; short: -n NAME (default: default)
  --size WIDTHxHEIGHT  the room to arrange the picture for, in pixels. A picture that needs more gets more
  --ignore NAMES       leaves out these problems, with commas between them. In a file: # kubelab-ignore: NAME
  --images DIR         more image files, besides those in .kubelab/images, that describe your own images
  --values FILE        values on top of the chart's own; short: -f FILE. Repeat it for several files
  --set KEY=VALUE      a value on top of those, as in helm. Repeat it for several values
  --release NAME       the name of the release (default: that of the chart's folder)
${releaseUsage(23, AS_IN_CONFIG)}

Exits with 1 if there is no picture, or if it leaves out a manifest that is invalid or cannot be read. Otherwise it exits with 0,
also if the picture shows problems.`;

const AS_IN_LESSON = `as in the lesson, or ${BASE_RELEASE.minor}`;

const GRADE_USAGE = `kubelab grade FOLDER [--lessons DIR] [--csv FILE] [--junit FILE] [--cluster FILE [--task N]]
kubelab grade LESSON --submission DIR [--junit FILE] ${RELEASE_SYNOPSIS}

The first form replays the files that learners saved with Hand in, and prints their marks and the most missed goal
(${manualReference('teach/homework')}). It exits with 1 if a file cannot be graded, or if its marks are not verified.

  FOLDER             a folder or zip archive with hand-ins at any depth, or one hand-in
  --lessons DIR      the folder with your own lessons and drills
  --csv FILE         also write the table as CSV, with a column for each goal
  --cluster FILE     save the cluster of one hand-in as a session file, as it was in the first task with a missed goal
  --task N           with --cluster: as it was in this task

The second form starts the lesson in a new simulated cluster, does what the submission says, and prints each goal with its points.

  LESSON             the folder of a lesson or drill, or the name of one of the course, for example desired-state
  --submission DIR   hand-ins, or one learner's files. task-1.sh, task-2.sh … have the commands for each task, or solution.sh those for
                     all. Without scripts, its manifests are applied. Scripts run in the simulation, never on this computer
  --junit FILE       also write the result as JUnit XML, with one test case for each goal
${releaseUsage(21, AS_IN_LESSON)}

Exits with 0 if every goal is met, otherwise with 1. Tasks that manifests alone cannot show are skipped, and earn no points.`;

const LESSON_USAGE = `kubelab lesson check FOLDER… ${RELEASE_SYNOPSIS}

Reads each lesson and tries it in simulated clusters: no task is done before the learner acts, each solution passes, and each
mistake gets its hint. It also tries four cheats: do nothing, echo the expected text, write the status, grant everything.
For a file NAME.path.yaml, it checks that each step of the path exists. For the folder of a course, it checks all its lessons and
paths. For the format, see ${manualReference('teach/teachers')}.

${releaseUsage(21, AS_IN_LESSON)}

Exits with 1 if a lesson has a problem, otherwise with 0. A cheat that a task accepts is only a warning.`;

const PAGE_USAGE = `kubelab page [--lessons DIR] [--output DIR]

Writes a page in which lessons and cluster run in the browser: static files for any web server, and kubelab.html, the same in one file.

  --lessons DIR   your lessons and drills, each a folder with a lesson.yaml. Built-in ones stay only if your paths name them
  --output DIR    where the files go (default: kubelab-page). An earlier page there is replaced

Exits with 1 and writes nothing if a lesson cannot be read. "kubelab lesson check" also tries the solutions.`;

const ENVTEST_USAGE = `kubelab envtest DIR [--controllers NAME,…] [--scheduler] [--nodes N] [--images DIR]
  ${RELEASE_SYNOPSIS}

Writes the scripts kube-apiserver, etcd and kubectl for controller-runtime's envtest into DIR, and prints its path:

  KUBEBUILDER_ASSETS="$(kubelab envtest bin/kubelab)" go test ./...

Without flags, only the API server runs, as in envtest.

  --controllers NAME,…  also run these controllers, named as for kube-controller-manager: garbagecollector,namespace.
                        * stands for all, and -NAME leaves one out
  --scheduler           also run the scheduler
  --nodes N             also run N nodes, with the controllers nodeipam and nodelifecycle, which make them usable
  --images DIR          descriptions of your own container images, for these nodes
${releaseUsage(24)}

With KUBEBUILDER_ATTACH_CONTROL_PLANE_OUTPUT=true, envtest shows the server's errors, and the flags that it ignores.`;

const ETCD_USAGE = `kubelab etcd snapshot status FILE [-w table|json|fields]
kubelab etcd snapshot restore FILE --data-dir DIR [--bump-revision N --mark-compacted] [--skip-hash-check]

Does what etcdutl does with a file of "etcdctl snapshot save". status prints its hash, revision, number of keys and size.
restore makes a data directory for "kubelab serve --data DIR". DIR must be new or empty.

  --bump-revision N  continue N revisions later, so that clients of the old cluster notice the restore
  --skip-hash-check  accept a file without the SHA-256 at its end, or with a wrong one`;

export const USAGE = {
  try: TRY_USAGE.replace('[--all]', '[--from OLD] [--all]')
    .replace('or json', 'or json; for CI, sarif or github')
    .replace('\nExits', `\n${CHANGE_USAGE}\n\n${DOWNLOAD_USAGE}\n\n${FLAGS_OF_RUN}\n\nExits`),
  init: INIT_USAGE,
  confirm: CONFIRM_USAGE,
  run: RUN_USAGE,
  serve: SERVE_USAGE,
  shell: SHELL_USAGE,
  ...CLUSTER_USAGE,
  'what-if': WHAT_IF_USAGE,
  save: SAVE_USAGE,
  replay: REPLAY_USAGE,
  etcd: ETCD_USAGE,
  envtest: ENVTEST_USAGE,
  check: CHECK_USAGE,
  test: TEST_USAGE,
  draw: DRAW_USAGE,
  explain: EXPLAIN_USAGE,
  grade: GRADE_USAGE,
  lesson: LESSON_USAGE,
  page: PAGE_USAGE,
} as const;
