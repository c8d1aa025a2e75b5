// Texts about the role of each component and kind, for the inspector and the lessons: in plain words, and with
// analogies.
import { kindRoles } from './kind-roles.ts';
import { mainAnalogies } from './main-analogies.ts';

/** In a port, nodes are ships and containers are the crates on them. In an office, the cluster is a company. */
export type Analogy = 'plain' | 'port' | 'office' | 'contractor' | 'clean-slate';

export type Role = Readonly<{ plain: string } & Partial<Record<Analogy, string>>>;

const processes: Readonly<Record<string, Role>> = {
  kubectl: {
    plain: 'kubectl sends your commands as requests to the API server and prints the responses. It makes no decisions.',
    port: 'The shipping agent’s phone. It passes your order to the radio room and reads the reply back to you.',
    office: 'A visitor at the front desk with a filled-in form.',
  },
  'kube-apiserver': {
    plain:
      'All requests go through the API server. It checks the user and the object, stores the object, and informs all clients that watch it.',
    port: 'The radio operator. Every order goes through this one channel; crews never call each other.',
    office: 'The front desk. It checks your badge, reads the form, files it, and calls whoever asked to be told.',
  },
  'api-load-balancer': {
    plain:
      'The load balancer gives all API servers one address. It checks each of them, and sends connections only to those that are ready.',
    port: 'The switchboard in front of the radio rooms. It puts each call through to an operator who answers.',
    office: 'The usher who sends each visitor to a front desk that is open.',
  },
  webhook: {
    plain:
      'A webhook is a program outside the API server. The API server calls it to check, change or convert an object, and waits.',
    port: 'An outside inspector whom the radio room calls before an order goes into the ledger.',
    office: 'A consultant whom the front desk calls before it files a form.',
  },
  kubeadm: {
    plain:
      'kubeadm adds and removes control-plane nodes. It copies the keys, writes the static pods, and changes the members of etcd.',
    port: 'The builder who sets up another harbour office, with a copy of the ledger.',
    office: 'The facilities team that opens or closes a front desk.',
  },
  etcd: {
    plain:
      'etcd stores every object, with numbered revisions. An object that is not in etcd does not exist for the cluster.',
    port: 'The ledger on the wall. A crate that is not written there is not in the port.',
    office: 'The filing cabinet that all departments trust.',
  },
  'kube-scheduler': {
    plain:
      'The scheduler picks a node for each pod that has none. It only writes its choice. The kubelet on that node starts the pod.',
    port: 'The berth planner. Rules out ships without room, ranks the rest, writes one name down. Never touches a crane.',
    office:
      'The person who assigns desks. Checks who fits where, writes a name on the plan, and does not carry the boxes.',
  },
  'kube-controller-manager': {
    plain:
      'The controller manager runs the controllers: loops that compare the actual with the desired state, and correct the difference.',
    port: 'The foremen’s office. Each foreman watches one part of the ledger and orders what is missing.',
    office: 'The supervisors. Each one watches one list and corrects it when it drifts.',
  },
  'cloud-controller-manager': {
    plain:
      'The cloud controller manager uses the API of the cloud provider. It requests load balancers and writes their addresses into Services.',
    port: 'The clerk who rents what the port does not own, such as the gate on the public road.',
    office: 'Procurement. It orders from outside suppliers and files the delivery notes.',
  },
  kubelet: {
    plain: 'The kubelet runs the pods that are bound to its node, and reports their status.',
    port: 'The ship’s captain. Follows the radio, sees that exactly the listed crates are on board, reports their state.',
    office: 'The team leader of one room. Takes the assignments for that room and reports on their progress.',
  },
  containerd: {
    plain:
      'The container runtime pulls images, and starts and stops containers. It acts only on requests from the kubelet.',
    port: 'The crane. It lifts what the captain points at.',
    office: 'The machine that does the work once somebody presses the button.',
  },
  'kube-proxy': {
    plain: 'kube-proxy writes packet rules for Services on its node. The node’s kernel applies them to the traffic.',
    port: 'The sign painter. Repaints the road signs at each quay when crates move. Trucks follow the signs on their own.',
    office: 'The person who updates the phone directory at each desk. Calls go straight through.',
  },
  'network-agent': {
    plain:
      'The network agent turns NetworkPolicies into packet rules on its node. The node’s kernel drops what no policy allows.',
    port: 'The guard at each quay, with a list of who may deliver to which crate.',
    office: 'The security desk of one floor. It knows which visitors each room accepts.',
  },
  cloud: {
    plain:
      'The cloud provider creates load balancers and disks when the cluster requests them. It knows only nodes, not pods.',
    port: 'The city outside the gates. It owns the road and lets out gates.',
    office: 'The telephone company.',
  },
  'csi-controller': {
    plain:
      'The storage driver’s controller creates disks at the cloud provider for claims, and attaches them to nodes.',
    port: 'The agent who rents storage yards from the city and has their gates opened.',
    office: 'The supplier’s agent who delivers cabinets and rolls them into rooms.',
  },
  'cluster-autoscaler': {
    plain:
      'The cluster autoscaler adds nodes from the cloud provider when pods do not fit, and removes nodes that are not needed.',
    port: 'The agent who charters more ships when crates pile up on the quay, and sends empty ones home.',
    office: 'The manager who rents more floors when people stand in the corridor.',
  },
  coredns: {
    plain: 'CoreDNS is the cluster’s DNS server. Pods ask it for the address of a Service.',
    port: 'The information booth that knows which gate serves which company.',
    office: 'The phone book.',
  },
  'metrics-server': {
    plain:
      'The metrics server asks the kubelets what their containers use. `kubectl top` and autoscalers read its figures.',
    port: 'The clerk who calls each ship and notes how full its tanks are.',
    office: 'The person who reads the electricity meters on each floor.',
  },
  operator: {
    plain: 'An operator is a controller in a pod. kubelab simulates this one with the rules in its image file.',
    port: 'A specialist firm in the port that looks after one type of cargo.',
    office: 'An outside expert who looks after one type of order.',
  },
  'gateway-controller': {
    plain:
      'The gateway controller runs a proxy for each Gateway, and tells it which requests the HTTPRoutes send to which pods.',
    port: 'The planner who builds a gate, and hands its guard the list of quays.',
    office: 'The manager who staffs a reception desk, and keeps its directory up to date.',
  },
  'metallb-controller': {
    plain:
      'MetalLB’s controller gives Services of type LoadBalancer an address from its pools, in clusters without a cloud provider.',
    port: 'The clerk who hands out the port’s own gate numbers.',
    office: 'The person who hands out the company’s own phone numbers.',
  },
  'storage-provisioner': {
    plain:
      'The storage provisioner of minikube or kind makes a folder on a node for each claim, and a PersistentVolume for it.',
    port: 'The worker who clears a corner of the quay for each new load.',
    office: 'The person who frees a shelf for each team that asks for one.',
  },
  'metallb-speaker': {
    plain: 'MetalLB’s speaker tells the network that its node receives the requests for the address of a Service.',
    port: 'The flag at a quay that tells trucks where to deliver.',
    office: 'The name plate at a door.',
  },
  router: {
    plain:
      'The router connects the nodes to the outside world. It learns from MetalLB which node receives requests to a Service.',
    port: 'The junction outside the gates.',
    office: 'The post office of the town.',
  },
};

const controllers: Readonly<Record<string, Role>> = {
  'deployment-controller': {
    plain:
      'It keeps one ReplicaSet for each version of a Deployment’s template, and moves replicas from the old one to the new.',
    port: 'Runs the change from the old model of crate to the new, a few at a time, so that the route is never empty.',
    office: 'Plans a change of shift so that the counter is always staffed.',
  },
  'resourcequota-controller': {
    plain:
      'It counts what a namespace uses and writes it into its quotas. Deleted objects free their part of the quota.',
    port: 'Walks the quays at night and corrects each company’s tally.',
    office: 'The controller who reconciles the books with what is on the shelves.',
  },
  'replicaset-controller': {
    plain: 'It counts the pods a ReplicaSet has, and creates or deletes some until the number is right.',
    port: 'Counts the crates of one kind, and orders or scraps some until the count is right.',
    office: 'Hires or lets go until the headcount is what was approved.',
  },
  'daemon-set-controller': {
    plain:
      'It creates one pod of a DaemonSet on each suitable node, and replaces these pods when the template changes.',
    port: 'Puts a fire extinguisher on every ship that accepts it, and exchanges old ones ship by ship.',
    office: 'Hangs a first-aid kit in every open room, and replaces outdated ones room by room.',
  },
  'statefulset-controller': {
    plain:
      'It creates the pods of a StatefulSet in order, each with its own volume, and waits for each to be ready before creating the next.',
    port: 'Loads a convoy by number: crate 2 waits until crate 1 stands and answers.',
    office: 'Fills the desks of a team in order, and keeps each drawer for whoever comes next.',
  },
  'replication-controller': {
    plain: 'It counts the pods of a ReplicationController, and creates or deletes some until the number is right.',
    port: 'Counts crates by the old order form.',
    office: 'Hires or lets go by the old headcount list.',
  },
  'endpointslice-controller': {
    plain: 'It lists the addresses of the pods that a Service selects, and which of them are ready.',
    port: 'Keeps the list of quays where a company’s crates can be reached right now.',
    office: 'Keeps the list of extensions that will answer for a department.',
  },
  'endpointslicemirroring-controller': {
    plain: 'It copies addresses that users write into Endpoints to EndpointSlices, for Services that select no pods.',
    port: 'Adds quays that a company names itself to the list.',
    office: 'Adds extensions that a department names itself to the list.',
  },
  'endpoint-controller': {
    plain: 'It updates the older Endpoints objects, for programs that do not read EndpointSlices.',
    port: 'Copies the same list into the old register.',
    office: 'Keeps the paper copy of the extension list.',
  },
  'namespace-controller': {
    plain: 'When a namespace is deleted, it deletes everything inside first.',
    port: 'Clears a whole basin before the basin itself is closed.',
    office: 'Empties a department’s offices before its name comes off the door.',
  },
  'service-account-controller': {
    plain: 'It gives every namespace its default ServiceAccount.',
    port: 'Issues the first crew pass for every new basin.',
    office: 'Makes the standard badge for every new department.',
  },
  'root-ca-cert-publisher': {
    plain: 'It puts the cluster’s certificate into every namespace, so that pods can trust the API server.',
    port: 'Hangs a picture of the harbour master in every basin, so that nobody follows an impostor.',
    office: 'Posts the company’s official seal on every noticeboard.',
  },
  'generic-garbage-collector': {
    plain: 'It deletes objects whose owners no longer exist.',
    port: 'Scraps the crates of companies that no longer exist.',
    office: 'Throws away the files of closed projects.',
  },
  'node-lifecycle-controller': {
    plain: 'It detects nodes that no longer report, and taints them. Then their pods are replaced on other nodes.',
    port: 'Listens for every ship’s call. When one falls silent, it is marked as lost.',
    office: 'Notices who has not signed in today, and passes their work on.',
  },
  'node-ipam-controller': {
    plain: 'It gives every node its own range of addresses for pods.',
    port: 'Gives every ship its own block of crate numbers.',
    office: 'Gives every room its own block of phone extensions.',
  },
  'taint-eviction-controller': {
    plain: 'It deletes pods from nodes with a taint that they do not tolerate.',
    port: 'Orders crates off a ship that has been declared unsafe.',
    office: 'Moves people out of a room that has been closed.',
  },
  'disruption-controller': {
    plain:
      'It counts, for every PodDisruptionBudget, how many of its pods are healthy, and how many may therefore be evicted.',
    port: 'Counts the crates a company has in working order, and says how many may be unloaded for repairs of ships.',
    office: 'Keeps count of who is at work, and so of how many may be sent on a course.',
  },
  'service-controller': {
    plain:
      'It requests a load balancer from the cloud for each Service of type LoadBalancer, and writes its address into the Service.',
    port: 'Rents a gate on the public road for each company that wants one.',
    office: 'Orders an outside phone number for each department that wants one.',
  },
};

/** A map, because an object would also find inherited names such as `constructor`. */
const roles: ReadonlyMap<string, Role> = new Map(
  Object.entries({ ...kindRoles, ...controllers, ...processes }).map(([name, role]) => {
    const more = mainAnalogies[name];
    return [name, more === undefined ? role : { ...role, contractor: more[0], 'clean-slate': more[1] }];
  }),
);

/** The texts for a process, a controller or a kind. Undefined if there are none. */
export function roleOf(name: string): Role | undefined {
  return roles.get(name);
}

/** The name under which `roleOf` finds a component: `kubelet/node-2` → `kubelet`, `etcd-0` → `etcd`. */
export function roleName(component: string): string {
  const parts = component.split('/');
  const [head = ''] = parts;
  const last = parts.at(-1) ?? '';
  if (roleOf(last) !== undefined) return last;
  if (/^etcd(-\d+)?$/.test(head)) return 'etcd';
  if (head === 'crio' || head === 'cri-dockerd') return 'containerd';
  if (head === 'outside' || head === 'laptop') return 'kubectl';
  return head;
}

/** All names with texts. */
export const roleNames: readonly string[] = [
  ...Object.keys(processes),
  ...Object.keys(controllers),
  ...Object.keys(kindRoles),
];
