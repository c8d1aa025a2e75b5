// Texts for the two analogies that cover only the components and the kinds of the course. Those for all roles are in
// roles.ts. As a contractor, the control plane takes orders and gives the work to subcontractors, the nodes. A pod is a
// crew. With a clean slate, each component is a worker who remembers nothing of yesterday, and reads one shared record.

type Texts = readonly [contractor: string, cleanSlate: string];

export const mainAnalogies: Readonly<Record<string, Texts>> = {
  kubectl: [
    'The client’s messenger, who hands in orders and brings back reports.',
    'A visitor who dictates an entry for the record, or has one read out.',
  ],
  'kube-apiserver': [
    'The main contractor’s site office. Every order and every report is checked here, and put into the contract file.',
    'The clerk at the record. Checks each entry and writes it down. Another clerk could take over at any moment.',
  ],
  etcd: [
    'The contract file: what the client ordered, and what the subcontractors have reported.',
    'The shared record, and the only memory. If it burns, no worker knows what was ordered.',
  ],
  'kube-scheduler': [
    'The planner who gives each piece of work to the subcontractor that suits it best.',
    'A worker who looks in the record for jobs without a workshop, and writes a workshop beside each.',
  ],
  'kube-controller-manager': [
    'The site managers. Each compares one part of the contract with the reports, and orders what is missing.',
    'Workers who each read one page of the record, and correct what differs from the order. A day off loses nothing.',
  ],
  'cloud-controller-manager': [
    'The buyer who rents from other firms what the main contractor does not own.',
    'A worker who compares the record with what the supplier has delivered, and orders the rest.',
  ],
  kubelet: [
    'A subcontractor’s foreman. Keeps the assigned crews at work, and reports to the site office.',
    'A workshop’s keeper. Reads its jobs in the record, looks at what is running, and starts or stops the difference.',
  ],
  containerd: [
    'The subcontractor’s yard. It fetches the equipment and starts it when the foreman asks.',
    'The workshop’s machines. They keep running while the keeper is replaced.',
  ],
  'kube-proxy': [
    'The worker who updates the delivery signs at each subcontractor’s gate. Deliveries follow the signs.',
    'A worker who rewrites the workshop’s signs from the record. The signs stay up when the worker goes home.',
  ],
  'network-agent': [
    'The gatekeeper at each subcontractor, with the contract’s list of permitted deliveries.',
    'A worker who sets the workshop’s locks as the record says.',
  ],
  cloud: [
    'The rental firm. It supplies access roads and stores, and knows nothing of the crews.',
    'An outside supplier, who keeps separate books and never reads the record.',
  ],
  'csi-controller': [
    'The agent who rents stores, and has them brought to a subcontractor.',
    'A worker who finds requests for lockers in the record, and gets them from the supplier.',
  ],
  'cluster-autoscaler': [
    'The manager who signs more subcontractors when work waits, and releases idle ones.',
    'A worker who finds jobs in the record that fit in no workshop, and rents another workshop.',
  ],
  coredns: [
    'The site directory. Name a trade, and it tells you the address.',
    'A worker who looks up addresses by name, in a fresh copy of the record.',
  ],
  'metrics-server': [
    'The surveyor who asks each foreman how hard the crews are working.',
    'A worker who reads the meters of each workshop, and keeps only the latest readings.',
  ],
  operator: [
    'A specialist whom the contractor has hired for one type of job.',
    'A worker who reads one type of order in the record, and writes down what that order needs.',
  ],
  'gateway-controller': [
    'The planner who puts a porter at each site entrance, with a list of which visitor goes to which crew.',
    'A worker who reads the entrances and routes in the record, and hands each doorkeeper a fresh list.',
  ],
  'metallb-controller': [
    'The clerk who assigns the contractor’s own street numbers when no rental firm provides any.',
    'A worker who reads in the record which public numbers are taken, and writes a free one beside each request.',
  ],
  'metallb-speaker': [
    'The worker at the road who waves deliveries for a street number to this subcontractor.',
    'A worker who reads the public numbers in the record, and calls out those that this workshop accepts.',
  ],
  router: [
    'The public crossroads, where deliveries turn towards a subcontractor.',
    'A courier from outside, who never reads the record and goes to the workshop that calls out the number.',
  ],
  'deployment-controller': [
    'The site manager for changes of plan. Replaces the crews a few at a time, so that the work continues.',
    'A worker who reads how many old and new jobs exist, and takes the next step of the change from there.',
  ],
  'replicaset-controller': [
    'The site manager who counts the crews, and orders or dismisses some until the number matches the contract.',
    'A worker who counts the jobs in the record, and adds or strikes out some. Why one is missing does not matter.',
  ],
  'endpointslice-controller': [
    'The site manager who lists where the crews of each trade are, and which can take work.',
    'A worker who finds the ready jobs in the record, and rewrites the list of their addresses.',
  ],
  'node-lifecycle-controller': [
    'The site manager who notices that a subcontractor has stopped reporting, so that others get the work.',
    'A worker who watches the keepers sign the record, and marks a workshop whose keeper has stopped signing.',
  ],
  'node-ipam-controller': [
    'The site manager who gives each subcontractor a block of numbers for its crews.',
    'A worker who reads which blocks of numbers are taken, and writes a free one beside each new workshop.',
  ],
  Node: [
    'A subcontractor, with capacity for a limited number of crews.',
    'A workshop. The record says which jobs belong in it.',
  ],
  Pod: [
    'One crew at one subcontractor. A lost crew is replaced only if a contract asks for it.',
    'One job in the record: what to run, in which workshop, and how it is going.',
  ],
  Deployment: [
    'The contract: this many crews, working to this plan. The main contractor decides how to fulfil it.',
    'A standing order in the record. It describes the result, so a new worker needs no handover.',
  ],
  ReplicaSet: [
    'The work order for one version of the plan, with a number of crews.',
    'An entry that says how many jobs of one version must exist.',
  ],
  DaemonSet: [
    'A clause that requires one crew at every subcontractor that admits it, such as a safety team.',
    'An entry that asks for one job in each workshop that accepts it, including those that open later.',
  ],
  StatefulSet: [
    'A contract for numbered crews. A replacement gets the number and the store of the crew before it.',
    'An entry that gives each job a number and a locker, so that its successor finds its things.',
  ],
  Job: [
    'A contract for one piece of work. It ends when the work is accepted.',
    'An order with a tally of finished work, so that a new worker does not repeat it.',
  ],
  CronJob: [
    'A maintenance contract, which creates a new order at each agreed time.',
    'A timetable in the record, with the time of the last run beside it.',
  ],
  HorizontalPodAutoscaler: [
    'A clause that lets the number of crews follow the workload, within agreed limits.',
    'An entry that tells a worker how to compute the number of jobs from the meter readings.',
  ],
  Service: [
    'One address for a trade. Any of its crews that is ready takes the delivery.',
    'A fixed number in the record, so that callers need not remember which jobs exist today.',
  ],
  NetworkPolicy: [
    'The site rules that say which crews may deliver to each other.',
    'An entry that lists the allowed calls to and from these jobs.',
  ],
  ConfigMap: [
    'An appendix to the contract, with settings for the crews.',
    'A page of settings that each new job reads.',
  ],
  Secret: [
    'A confidential appendix, with the codes for the locks.',
    'A page of passwords, which the clerk shows only to permitted readers.',
  ],
  PersistentVolume: [
    'A store whose contents stay when the crew leaves.',
    'A locker. What a job puts into it is still there for the next job.',
  ],
  PersistentVolumeClaim: [
    'The order for a store of a certain size.',
    'The entry that says which locker belongs to a job and its successors.',
  ],
  Namespace: [
    'One project of the contractor, with its own orders and names.',
    'A chapter of the record, with its own names.',
  ],
  ResourceQuota: [
    'The budget of a project. The site office rejects orders that exceed it.',
    'A chapter’s budget and its running total. The clerk reads both before accepting an entry.',
  ],
  LimitRange: [
    'A project’s standard terms: the largest crew allowed, and the size of a crew whose order names none.',
    'A note from which the clerk fills in missing sizes, and rejects extreme ones.',
  ],
  Role: [
    'A list of what its holder may order or inspect in one project.',
    'A list of the pages that its holder may read or change.',
  ],
  RoleBinding: [
    'The letter that gives named people such a list of powers.',
    'The entry that says who holds a list of permissions. The clerk checks it at every request.',
  ],
  ServiceAccount: [
    'The pass with which a crew identifies itself at the site office.',
    'The name under which a job speaks to the clerk. Its successor uses the same name.',
  ],
  ValidatingAdmissionPolicy: [
    'A building regulation. The site office rejects orders that break it.',
    'A rule in the record itself, so that every new clerk rejects the same entries.',
  ],
};
