// Turns a text into the terms of the search, and knows which words of a question say nothing or have a synonym in the manual.
import { stemmer } from 'stemmer';

const FILLERS = new Set(
  `a about after again all also am an and any anything are as at be because been before being but by can cannot could did do does doesn
  doing don each else for from get gets getting go had has have how i if in instead into is isn it its just let like ll m may me might must my
  need no not of on one onto or our out please possible re s shall should so some somehow something still t than that the their them then
  there these they thing this those to too up us ve via want was way we were what when where whether which while who will with without won
  would you your now happen happens really actually able currently exactly tell see say says goes going went`.split(/\s+/),
);

/** Many questions have these words, whatever they are about. */
const WEAK_STEMS = new Set(
  `add between change choose create difference exist find give kubelab know look make mean more new open put run send set show start stuck
  simulate support take use work write`
    .split(/\s+/)
    .map(stemmer),
);

/** The words of one line count for each other, with a lower weight. */
const SYNONYMS = `kubernetes k8s
student pupil learner class
teacher instructor trainer teach
homework assignment submission
grade score mark
exam certification
lesson exercise tutorial
install setup installation
remove delete uninstall
rewind undo revert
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
pvc persistentvolumeclaim
hpa horizontalpodautoscaler autoscaling
pdb poddisruptionbudget
crd customresourcedefinition`
  .split('\n')
  .map((line) => line.split(' ').map((word) => stemmer(word)));

/** A version such as 1.36 is one word. */
export const WORD = /\d+(?:\.\d+)+|[\p{L}\d]+/gu;

export function wordsOf(text: string): string[] {
  return text.match(WORD) ?? [];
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
  const terms = isFiller(word) ? [] : [word, ...(parts.length > 1 ? parts : [])].map(stemmer);
  knownTerms.set(word, terms);
  return terms;
}

export function isWeak(stem: string): boolean {
  return WEAK_STEMS.has(stem);
}

export function synonymsOf(stem: string): readonly string[] {
  return SYNONYMS.flatMap((group) => (group.includes(stem) ? group.filter((other) => other !== stem) : []));
}
