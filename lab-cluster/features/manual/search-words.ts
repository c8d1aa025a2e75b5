// Turns a text into the terms of the search, and knows which words of a question say nothing or have a synonym in the
// manual.
import { stemmer } from 'stemmer';

/** Their stems would be those of Terminating and certificate. */
const UNSTEMMED = /^(terminal|certification)s?$/i;

const FILLERS = new Set(
  `a about after again all also am an and any anything are as at be because been before being but by can cannot could did do does doesn
  doing don each else for from get gets getting go had has have how i if in instead into is isn it its just let like ll m may me might must my
  need no not of on one onto or our out please possible re s shall should so some somehow something still t than that the their them then
  there these they thing this those to too up us ve via want was way we were what when where whether which while who will with without won
  would you your now happen happens really actually able currently exactly tell see say says goes going went
  hi hello hey guys folks thanks anyone anybody someone somebody eli5 noob newbie dumb stupid silly simply basically even though although
  despite got having am im ive dont doesnt cant wont isnt didn couldn aren wouldn ever very quite here whats etc e g solved duplicate
  struggling struggle wondering wonder curious advice tips thoughts opinion appreciated sorry kinda honestly literally totally completely
  idea sure think thought feel supposed people everyone lot bit anyway maybe perhaps suddenly randomly constantly things stuff sense
  layman terms heck hell earth exact versa vice whenever wherever however since such per around`.split(/\s+/),
);

/** Many questions have these words, whatever they are about. */
const WEAK_STEMS = new Set(
  `add between change choose create difference exist find give kubelab know look make mean more new open put run send set show stuck
  switch implement simulate support take use work write kubernetes why help understand confused confusing confusion explain explanation question trying
  best proper properly correct correctly right good better recommended simple easy purpose point concept issue problem fix solve error
  reason beginner bad worth three manage handle practice benefit advantage pros cons case total plain wrong unable seem throw state status message within based given actual particular certain real anymore always already only two
  determine identify achieve accomplish define specify equivalent alternative approach various example quickly easily
  necessary detail information info aws eks gke aks azure gcp google engine openshift`
    .split(/\s+/)
    .map(stemmer),
);

/**
 * What questions about Kubernetes are about, however often the pages use these words. Nearly all questions have "pod".
 */
const SUBJECT_STEMS = new Set(
  `deployment service ingress secret configmap namespace statefulset daemonset replicaset cronjob job volume persistentvolume label image
  persistentvolumeclaim loadbalancer nodeport clusterip log probe port helm dns taint context annotation sidecar cpu memory pending
  crashloopbackoff imagepullbackoff oomkilled terminating etcd networkpolicy kubeadm certificate dashboard customresourcedefinition
  serviceaccount horizontalpodautoscaler storageclass initcontainer rbac sigterm poddisruptionbudget kubelet coredns cni`
    .split(/\s+/)
    .map(stemmer),
);

/** The words of one line count for each other, with a lower weight. */
const SYNONYMS = `student pupil learner class
teacher instructor trainer teach
homework assignment submission
grade score mark
exam certification
lesson exercise tutorial
install setup installation
debug troubleshoot diagnose
remove delete uninstall destroy undeploy rid cleanup purge
rewind undo revert
rollback revert
save persist keep
stop pause freeze
resume continue
break kill crash fault chaos failure
slow fast speed performance quick
limit maximum many much
ci pipeline
cli commandline
repository repo project
app application
picture diagram visualize visualise graph
folder directory
internet online offline download
privacy telemetry consent
accuracy accurate faithful realistic fidelity trustworthy
simulated supported implemented
validate lint check
error mistake problem
downtime outage
lose drop
own custom
version release
colour color theme
behaviour behavior
practice practise
licence license
phone mobile tablet ipad iphone android
mac macos
partition unplug isolate
cheat tamper forge
computer laptop
colleague teammate coworker share
corporate company
question task
spreadsheet csv excel
autocomplete completion
stuck hang
beginner newcomer
horizontalpodautoscaler autoscaling
access reach connect call communicate talk visit reachable unreachable
multiple several two
another across cross
outside external public publicly
view list print display retrieve read inspect fetch obtain
update change modify edit refresh
restart reboot redeploy
recreate respawn
database db mysql postgres postgresql mongodb mongo redis
yaml manifest
usage utilization consumption consume
zero 0
stay remain
exec execute
shell bash
pass inject
traffic request
deploy deployment
lose lost disappear vanish wipe
tls ssl https
assign schedule force pin
block deny restrict
prevent avoid exclude
copy transfer
crash die dies died dying
allow whitelist permit
new newer
latest newest
health healthy
increase raise enlarge extend
complete finish
permission privilege
config configuration
argument parameter
spread distribute
rebalance redistribute
periodically regularly`
  .split('\n')
  .map((line) => line.split(' ').map(plainStem));

/** The first word of a line replaces the others, in the pages and in a query. */
const SPELLINGS = new Map(
  `kubernetes k8s k8 kubernates kubernets kubernete kuberenetes
difference vs versus compare comparison relationship
pod po
service svc
namespace ns
configmap cm
statefulset sts
daemonset ds
replicaset rs
serviceaccount sa
networkpolicy netpol
loadbalancer lb
persistentvolume pv pvs
persistentvolumeclaim pvc pvcs
horizontalpodautoscaler hpa
poddisruptionbudget pdb
customresourcedefinition crd crds
crashloopbackoff crashloop crashlooping
environment env
variable var vars
argument arg args
memory ram
readwriteonce rwo
readwritemany rwx
yaml yml`
    .split('\n')
    .flatMap((line) => line.split(' ').map((word, _, [first = '']) => [word, first] as const)),
);

/** People write these names in parts, which alone mean something else. */
const PARTED_NAMES =
  /\b(?:persistent volume(?: claim)?|config map|horizontal pod autoscaler|pod disruption budget|custom resource definition|role binding|resource quota|security context|(?:stateful|daemon|replica) set|cron job|(?:node|target) port|cluster (?:ip|role)|load balancer|service account|storage class|name space|replication controller|restart policy|network policy|init container|node selector|image pull policy|container port|crash ?loop ?back ?off|image ?pull ?back ?off)(?=s?\b)/gi;

/** Their words mean something else in the pages. */
const SMALL_TALK =
  /\b(?:of course|hard time|(?:wrap\w*|get\w*) my head|like i.?m (?:five|5)|what am i missing|do(?:es)? the job|(?:totally|completely|i.?m) lost|(?:complete|total|absolute)(?= beginner)|new to|first time|under the hood|(?:figure|find) out|out of the box|step by step|(?<=what(?: is|.s) )the (?:role|job|function) of)\b/gi;

/** With one of these words, a question is about kubelab rather than about Kubernetes. */
const PRODUCT_WORDS =
  /\b(?:kubelab|simulat\w+|vs ?code|extension|editor|this (?:tool|app)|students?|learners?|teach\w*|homework|grad(?:e|ing)|my progress|sav(?:e|ing) (?:a|the|my) cluster|telemetry|rewind|time travel|rehears\w+|diagram|picture|theme|real kubectl|(?:does|can) it (?:run|support|handle)|(?:is|are) (?:supported|implemented)|breakpoints?)\b/i;
/** These words say so only if the question names nothing of Kubernetes: a node can be offline too. */
const AMBIGUOUS_WORDS = /\b(?:lessons?|course|exams?|offline|real cluster|shortcuts?)\b/i;

/** The user has tried something, and it didn't work. */
const COMPLAINT =
  /\b(?:can ?not|can.?t|won.?t|unable to|not able to|fails? to|failed to|(?:not|doesn.?t|isn.?t) work\w*)\b/i;

/** Something has happened that the user didn't ask for. Its verb, such as "kill", is not what they want to do. */
const INCIDENT =
  /\bwhy (?:did|was|were)\b|\b(?:was|were|got|get|gets|getting|being|been) (?:killed|deleted|removed|stopped|terminated|restarted|evicted)\b/i;
/** The user wants to know what something is. */
const DEFINITION = /^\s*what(?:.s| is| are| does| do)\b/i;
/** The pages can't name every schedule, so all of them become one word. */
const SCHEDULE =
  /\b(?:(?:every|each|once an?|twice an?) (?:\d+ |few )?(?:minute|hour|day|night|morning|evening|week|month|[a-z]+day)s?|nightly|hourly|daily|weekly|monthly|on a schedule)\b/gi;

/** The user's own names stand in quotation marks, or have a digit or a separator. */
export const OWN_NAME = /"[^"\s]+"|\S*(?:\d|\w[-_/:.]\w)\S*/g;

/** A version such as 1.36 is one word. */
export const WORD = /\d+(?:\.\d+)+|[\p{L}\d]+/gu;

export function wordsOf(text: string): string[] {
  return withPlainNames(text).match(WORD) ?? [];
}

/** "config map" becomes configMap, which also has the terms of its parts. */
function withPlainNames(text: string): string {
  return text
    .replace(PARTED_NAMES, (name) => name.replace(/ (.)/g, (_, letter: string) => letter.toUpperCase()))
    .replace(/\bdifferent (?=from|than|to\b)/gi, 'vs ')
    .replace(/\blog(?:ged|ging)? ?in ?to\b/gi, 'login')
    .replace(SCHEDULE, 'periodically')
    .replace(/\bvs code\b/gi, 'vscode')
    .replace(/\bnot ready\b/gi, 'notReady');
}

export function namesKubernetes(query: string): boolean {
  return (
    /\b(?:k8s|kubernetes|kubectl|pod|po|node|container|replica)s?\b/i.test(query) || [...termsIn(query)].some(isSubject)
  );
}

/** What the wording of a query shows, apart from its subject. */
export type QueryForm = 'complaint' | 'incident' | 'definition' | 'plain';

export function formOf(query: string): QueryForm {
  if (COMPLAINT.test(query)) return 'complaint';
  if (INCIDENT.test(query)) return 'incident';
  return DEFINITION.test(query) ? 'definition' : 'plain';
}

export function withoutSmallTalk(query: string): string {
  return query.replace(SMALL_TALK, ' ');
}

export function isAboutProduct(query: string): boolean {
  const isOurs = (name: string): boolean => /^"?(?:kubelab|vscode)\b/i.test(name);
  const text = withoutSmallTalk(query).replace(OWN_NAME, (name) => (isOurs(name) ? name : ' '));
  return PRODUCT_WORDS.test(text) || (AMBIGUOUS_WORDS.test(text) && !namesKubernetes(text));
}

function plainStem(word: string): string {
  return UNSTEMMED.exec(word)?.[1]?.toLowerCase() ?? stemmer(word);
}

const knownStems = new Map<string, string>();

export function stemOf(word: string): string {
  const stem = knownStems.get(word) ?? plainStem(SPELLINGS.get(word.toLowerCase()) ?? word);
  knownStems.set(word, stem);
  return stem;
}

export function termsIn(text: string): ReadonlySet<string> {
  return new Set(wordsOf(text).flatMap(termsOf));
}

export function flagsOf(text: string): string[] {
  return text.match(/--[a-z][a-z\d-]*/g) ?? [];
}

export function isFiller(word: string): boolean {
  return FILLERS.has(word.toLowerCase());
}

const knownTerms = new Map<string, string[]>();

/** The stem of the word comes first. A name such as NetworkPolicy also has the stems of its parts. */
export function termsOf(word: string): string[] {
  const known = knownTerms.get(word);
  if (known !== undefined) return known;
  const parts = word.split(/(?<=[a-z]{2})(?=[A-Z])/);
  const terms = isFiller(word) ? [] : [word, ...(parts.length > 1 ? parts : [])].map(stemOf);
  knownTerms.set(word, terms);
  return terms;
}

export function isSubject(stem: string): boolean {
  return SUBJECT_STEMS.has(stem);
}

export function isWeak(stem: string): boolean {
  return WEAK_STEMS.has(stem);
}

export function synonymsOf(stem: string): readonly string[] {
  return SYNONYMS.flatMap((group) => (group.includes(stem) ? group.filter((other) => other !== stem) : []));
}
