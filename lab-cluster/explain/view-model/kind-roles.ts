// Texts about the role of each kind: in plain words, and with a port and an office as analogies.

export const kindRoles: Readonly<
  Record<string, { readonly plain: string; readonly port?: string; readonly office?: string }>
> = {
  Deployment: {
    plain:
      'A Deployment describes the pods that you want. Controllers compare it with the existing pods, and correct the difference.',
    port: 'A standing order: four crates of this kind on the route, always. The port office compares and corrects.',
    office: 'A headcount plan: four people in this role. The supervisors hire or let go until it is true.',
  },
  ReplicaSet: {
    plain: 'A ReplicaSet contains one version of a pod template and the desired number of its pods.',
    port: 'The order for one model of crate, with a number on it.',
    office: 'The approved headcount for one job description.',
  },
  Pod: {
    plain:
      'A pod is one running copy of an application: containers that share an address and run on one node. It never moves.',
    port: 'A crate on a ship. Once it is gone, only a standing order brings another one.',
    office: 'One person at one desk.',
  },
  Service: {
    plain: 'A Service is a stable address for all ready pods that match its selector.',
    port: 'A sign that always points to wherever this company’s crates are today.',
    office: 'A department’s phone number. Whoever is at their desk answers.',
  },
  EndpointSlice: {
    plain: 'An EndpointSlice lists the addresses behind a Service, and which of them are ready.',
    port: 'The list the sign painters work from.',
    office: 'The list of extensions behind a department’s number.',
  },
  Endpoints: {
    plain: 'Endpoints is the older form of EndpointSlice: one object with all addresses of a Service.',
    port: 'The old register with the same quays.',
    office: 'The paper copy of the extensions.',
  },
  Event: {
    plain: 'An Event reports to users what happened to an object. It is deleted after an hour.',
    port: 'A line in the logbook.',
    office: 'A note on the noticeboard.',
  },
  Lease: {
    plain:
      'A Lease shows that its holder is alive. Nodes and leaders renew theirs regularly. A missing renewal means a failure.',
    port: 'The hourly call of every ship.',
    office: 'Signing in every morning.',
  },
  Node: {
    plain: 'A node is a machine that runs pods. If it fails, workloads replace their pods on other nodes.',
    port: 'A ship with limited room.',
    office: 'A room with a limited number of desks.',
  },
  Namespace: {
    plain: 'A namespace separates names, so that two teams can each have an object named “web”.',
    port: 'A basin of the port, with its own crate names.',
    office: 'A department.',
  },
  ConfigMap: {
    plain: 'A ConfigMap contains settings for pods, separately from their image.',
    port: 'The handling instructions taped to a crate.',
    office: 'A memo with settings for a team.',
  },
  Secret: {
    plain: 'A Secret contains confidential settings, such as passwords.',
    port: 'Instructions in an open envelope. Every crew that may fetch it can read them.',
    office: 'A confidential file in plain words. The front desk hands it only to permitted readers.',
  },
  LimitRange: {
    plain:
      'A LimitRange limits the resources of each container, pod or claim in a namespace, and sets defaults for them.',
    port: 'The size rules of one basin: no crate heavier than this, and an unlabelled crate counts as that heavy.',
    office: 'What one person in this department may order without asking, and what they get by default.',
  },
  ResourceQuota: {
    plain:
      'A ResourceQuota limits the total resources of a namespace. Requests above the limit are rejected, not queued.',
    port: 'The share of the port that one company has rented. A crate too many is turned away at the gate.',
    office: 'The yearly budget of a department.',
  },
  PriorityClass: {
    plain:
      'A PriorityClass defines the priority of pods. When no node has room, the scheduler may evict pods with a lower priority.',
    port: 'The order of loading: medicine before furniture, and furniture may be put back on the quay.',
    office: 'Who keeps a desk when there are too few.',
  },
  DeviceClass: {
    plain: 'A DeviceClass names a sort of device, such as GPUs, that claims can ask for.',
    port: 'A type of special gear in the catalogue.',
    office: 'A type of equipment that teams can book.',
  },
  DeviceTaintRule: {
    plain: 'A DeviceTaintRule taints devices, to keep new pods off them or to evict their pods.',
    port: 'A tag that takes gear out of service.',
    office: 'An “out of order” sign on equipment.',
  },
  ResourceClaim: {
    plain: 'A ResourceClaim asks for devices such as GPUs. The scheduler chooses them when a pod uses the claim.',
    port: 'An order for special gear.',
    office: 'A booking of equipment.',
  },
  ResourceClaimTemplate: {
    plain: 'A ResourceClaimTemplate gives each pod that names it a ResourceClaim of its own.',
    port: 'A standing order of gear for each crate.',
    office: 'A booking form that is copied for each piece of work.',
  },
  ResourceSlice: {
    plain: 'A ResourceSlice lists the devices that a driver offers, usually those of one node.',
    port: 'The list of special gear on one ship.',
    office: 'The list of equipment in one building.',
  },
  RuntimeClass: {
    plain:
      'A RuntimeClass chooses which of a node’s container runtimes runs a pod, for example one with stronger isolation.',
    port: 'The kind of crane a crate needs, and which ships have one.',
    office: 'Which kind of room a piece of work needs.',
  },
  StatefulSet: {
    plain:
      'A StatefulSet runs pods with stable names and their own storage. It starts and stops them one after the other.',
    port: 'A convoy with numbered places: each crate keeps its number and its own cold room, whichever ship carries it.',
    office: 'A team with named desks: whoever takes over desk 2 takes over its drawers.',
  },
  DaemonSet: {
    plain: 'A DaemonSet runs one pod on every suitable node.',
    port: 'One fire extinguisher on every ship that accepts it, new ships included.',
    office: 'A first-aid kit in every room that is open to it.',
  },
  ControllerRevision: {
    plain: 'A ControllerRevision stores an earlier template, so that a StatefulSet or DaemonSet can be rolled back.',
    port: 'A past loading plan, kept in the drawer.',
    office: 'A former version of a job description, filed.',
  },
  Job: {
    plain: 'A Job runs pods until enough of them have succeeded, or too many have failed.',
    port: 'One delivery: done when the crates have arrived, and given up after too many failed tries.',
    office: 'A task with an end. Somebody new gets it if the first one fails.',
  },
  CronJob: {
    plain: 'A CronJob creates Jobs on a repeating schedule.',
    port: 'The timetable: every night at three, one delivery.',
    office: 'The recurring entry in the calendar.',
  },
  ReplicationController: {
    plain: 'A ReplicationController is the predecessor of the ReplicaSet: it runs a number of pods from one template.',
    port: 'The order form from before there were models of crate.',
    office: 'The headcount list as it was kept before job descriptions.',
  },
  PodTemplate: {
    plain: 'A PodTemplate is a pod template as a separate object. Few programs use it.',
    port: 'A drawing of a crate without an order.',
    office: 'A job description nobody has advertised.',
  },
  Binding: {
    plain: 'A Binding assigns a pod to a node. The API server applies it but does not store it.',
    port: 'The slip that assigns a crate to a ship.',
    office: 'The note that assigns somebody a desk.',
  },
  HorizontalPodAutoscaler: {
    plain: 'A HorizontalPodAutoscaler changes the desired number of pods of a workload according to their load.',
    port: 'Orders more crates onto a busy route, and fewer when it is quiet.',
    office: 'Calls in more staff when the queue grows.',
  },
  PodDisruptionBudget: {
    plain: 'A PodDisruptionBudget limits how many pods may be evicted at the same time.',
    port: 'The rule that no more than one of these crates may be unloaded at once for repairs of ships.',
    office: 'The rule that only one member of this team may be away at a time.',
  },
  ClusterTrustBundle: {
    plain:
      'A ClusterTrustBundle holds certificates of authorities. Any pod can mount it to verify servers and clients.',
    port: 'The public list of seals that this port trusts.',
    office: 'The sample signatures that every department checks letters against.',
  },
  PodCertificateRequest: {
    plain: 'A PodCertificateRequest asks a signer for the certificate of one pod. The kubelet of the pod creates it.',
    port: 'A captain’s application for the papers of one container.',
    office: 'A manager’s request for a new employee’s badge.',
  },
  StorageVersionMigration: {
    plain:
      'A StorageVersionMigration stores all objects of one resource again, in the current version and with the current key.',
    port: 'An order to copy old register entries onto today’s forms.',
    office: 'An order to file old records again in today’s format.',
  },
  MutatingAdmissionPolicy: {
    plain:
      'A MutatingAdmissionPolicy changes matching objects before they are stored, for example to add a label. It needs a binding.',
    port: 'A standing order that tells the gate what to add to the papers.',
    office: 'A rule that tells the front desk what to fill in on every form.',
  },
  MutatingAdmissionPolicyBinding: {
    plain: 'A MutatingAdmissionPolicyBinding activates a mutating policy, for example for some namespaces.',
    port: 'The notice that says at which quays the standing order applies.',
    office: 'The memo that says whose forms the front desk completes.',
  },
  ValidatingAdmissionPolicy: {
    plain:
      'A ValidatingAdmissionPolicy is a rule that you write: an expression that every matching request must satisfy.',
    port: 'A house rule of this port, written by its owner, that the gate checks as well.',
    office: 'A company policy that the front desk applies to every form.',
  },
  ValidatingAdmissionPolicyBinding: {
    plain:
      'A ValidatingAdmissionPolicyBinding activates a policy, for example for some namespaces. It sets whether violations are rejected or only reported.',
    port: 'The notice that says at which quays the house rule applies.',
    office: 'The memo that says for which departments a policy holds, and how strictly.',
  },
  MutatingWebhookConfiguration: {
    plain: 'A MutatingWebhookConfiguration names programs that may change objects before they are stored.',
    port: 'The list of outside firms that repack crates at the gate.',
    office: 'The list of outside consultants who fill in forms.',
  },
  ValidatingWebhookConfiguration: {
    plain: 'A ValidatingWebhookConfiguration names programs that may reject objects before they are stored.',
    port: 'The list of outside inspectors who may stop a crate at the gate.',
    office: 'The list of outside auditors who may stop a form.',
  },
  ServiceAccount: {
    plain: 'A ServiceAccount is the identity of a pod in its requests to the API server.',
    port: 'A crew pass.',
    office: 'A badge.',
  },
  Role: {
    plain: 'A Role is a list of permissions in one namespace. It has no effect until a RoleBinding refers to it.',
    port: 'A list of duties in one basin.',
    office: 'A list of what one department lets its people do.',
  },
  ClusterRole: {
    plain: 'A ClusterRole is a list of permissions for all namespaces and for objects without a namespace.',
    port: 'A list of duties that holds in every basin.',
    office: 'A list of what people may do in the whole company.',
  },
  RoleBinding: {
    plain: 'A RoleBinding gives the permissions of a role to users and programs in one namespace.',
    port: 'The note that says whose duties these are in one basin.',
    office: 'The letter that gives somebody a post in one department.',
  },
  ClusterRoleBinding: {
    plain: 'A ClusterRoleBinding gives the permissions of a ClusterRole to users and programs in the whole cluster.',
    port: 'The note that says whose duties these are in the whole port.',
    office: 'The letter that gives somebody a post in the whole company.',
  },
  PersistentVolume: {
    plain:
      'A PersistentVolume is storage that remains when pods are deleted: a cloud disk, a network share, or a folder on a node.',
    port: 'A cold room on the quay. Crates come and go; what was put there stays.',
    office: 'A storage cabinet that belongs to the company, not to whoever uses it.',
  },
  PersistentVolumeClaim: {
    plain:
      'A PersistentVolumeClaim requests storage of a certain size and class. It is bound to one volume, and pods refer to the claim.',
    port: 'The order form for a cold room: its size, and how many keys it needs.',
    office: 'The request for a cabinet, with the size that is needed.',
  },
  StorageClass: {
    plain: 'A StorageClass names the driver that creates volumes on demand, and its settings.',
    port: 'The catalogue of cold rooms that can be built while you wait.',
    office: 'The catalogue of cabinets Procurement can order.',
  },
  VolumeAttributesClass: {
    plain: 'A VolumeAttributesClass names settings of a volume that may change while it is in use, such as its speed.',
    port: 'The settings of a cold room’s cooling, by name.',
    office: 'A service level for cabinets that can be changed later.',
  },
  VolumeAttachment: {
    plain: 'A VolumeAttachment requests that a volume be attached to a node, and shows whether it is.',
    port: 'The slip that connects a cold room to one ship.',
    office: 'The note that a cabinet stands in this room now.',
  },
  CertificateSigningRequest: {
    plain: 'A CertificateSigningRequest requests a certificate for a key. Once approved, it contains the certificate.',
    port: 'An application for papers: it is approved at the office, then sealed.',
    office: 'The form with which somebody asks for a badge.',
  },
  CSIDriver: {
    plain: 'A CSIDriver describes a storage driver that runs in the cluster, and the information that it needs.',
    port: 'The papers of a firm that builds cold rooms.',
    office: 'The file on a supplier of cabinets.',
  },
  CSINode: {
    plain: 'A CSINode lists the storage drivers that run on one node, and how many volumes each can attach there.',
    port: 'The list of cold-room firms with somebody aboard this ship.',
    office: 'Which suppliers may work in this room.',
  },
  CSIStorageCapacity: {
    plain: 'A CSIStorageCapacity shows the free capacity of a driver in one part of the cluster.',
    port: 'How much cold-room space is left at one quay.',
    office: 'How many cabinets a supplier has left on one floor.',
  },
  NodeMetrics: {
    plain: 'NodeMetrics show the current CPU and memory use of a node. `kubectl top nodes` prints them.',
    port: 'The meter readings of a whole ship.',
    office: 'How busy one floor is today.',
  },
  PodMetrics: {
    plain: 'PodMetrics show the current CPU and memory use of each container of a pod. `kubectl top pods` prints them.',
    port: 'The meter readings of one crate.',
    office: 'How busy one team is today.',
  },
  ComponentStatus: {
    plain:
      'A ComponentStatus shows whether a part of the control plane works. The API server computes it for each request. It is deprecated.',
    port: 'A quick call round the port’s own offices.',
    office: 'Knocking on the managers’ doors to see who answers.',
  },
  Ingress: {
    plain:
      'An Ingress sends web requests for a host name and a path to a Service. It needs an Ingress controller, which you install.',
    port: 'The signpost at the port’s gate: lorries for this company, that quay.',
    office: 'The receptionist’s list: callers who ask for this go there.',
  },
  IngressClass: {
    plain: 'An IngressClass names the controller for the Ingresses that refer to it.',
    port: 'Which gatekeeper a signpost is meant for.',
    office: 'Which reception desk a list belongs to.',
  },
  NetworkPolicy: {
    plain:
      'A NetworkPolicy defines which traffic its selected pods may receive and send. The network plugin enforces it, if it supports that.',
    port: 'Which lorries may drive up to these crates.',
    office: 'Who may call this team, and whom the team may call.',
  },
  ServiceCIDR: {
    plain: 'A ServiceCIDR is an address range for the cluster IPs of Services.',
    port: 'The block of numbers on which signs are painted.',
    office: 'The block of phone numbers for departments.',
  },
  IPAddress: {
    plain: 'An IPAddress records that an address is taken, and by which Service.',
    port: 'One line in the register of sign numbers.',
    office: 'One line in the register of phone numbers.',
  },
  APIService: {
    plain:
      'An APIService names the server for one group and version of the API: the API server itself, or a Service in the cluster.',
    port: 'Which radio room takes the calls about one subject.',
    office: 'Which counter handles one kind of form.',
  },
  CustomResourceDefinition: {
    plain:
      'A CustomResourceDefinition adds a kind to the API, with its names, its versions and the schema of its objects.',
    port: 'The template for a new kind of paper at the harbour office.',
    office: 'The template for a new kind of form.',
  },
  FlowSchema: {
    plain: 'A FlowSchema assigns requests to a priority level, by their user and resource.',
    port: 'The rule by which calls are put on one channel or another.',
    office: 'The sign that tells visitors which queue is theirs.',
  },
  PriorityLevelConfiguration: {
    plain:
      'A PriorityLevelConfiguration limits how many requests of one level the API server handles at once. Further requests wait in queues.',
    port: 'How many operators listen to one channel, and how many calls may wait.',
    office: 'How many counters are open for one queue, and how long it may get.',
  },
  TokenReview: {
    plain: 'A TokenReview asks the API server whose token this is.',
    port: 'The gate asks the radio room whose pass this is.',
    office: 'Asking the front desk whose badge this is.',
  },
  SelfSubjectReview: {
    plain: 'A SelfSubjectReview shows the user name and groups that the API server has for you.',
    port: 'You ask the radio room by what name it knows you.',
    office: 'Asking the front desk what your badge says.',
  },
  SubjectAccessReview: {
    plain: 'A SubjectAccessReview asks whether a user has a permission.',
    port: 'You ask whether somebody is allowed on a quay.',
    office: 'Asking whether somebody may enter a room.',
  },
  LocalSubjectAccessReview: {
    plain: 'A LocalSubjectAccessReview asks whether a user has a permission in one namespace.',
    port: 'The same question for one basin.',
    office: 'The same question for one department.',
  },
  SelfSubjectAccessReview: {
    plain: 'A SelfSubjectAccessReview asks whether you have a permission. `kubectl auth can-i` uses it.',
    port: 'You ask whether you are allowed on a quay.',
    office: 'Asking whether your own badge opens a door.',
  },
  SelfSubjectRulesReview: {
    plain: 'A SelfSubjectRulesReview lists your permissions in a namespace.',
    port: 'You ask for the list of your own duties in a basin.',
    office: 'Asking for the list of doors your badge opens.',
  },
};
