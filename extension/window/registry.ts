// Defines the views of the extension and their containers. package.json is generated from these definitions.

/** The panel of the cluster view. */
export const clusterViewType = 'kubelab.cluster';

/** The terminal of the simulated computer, in the `+` menu of VS Code's terminals. */
export const terminalProfile = { id: 'kubelab.terminal', title: 'Kubelab', icon: 'symbol-structure' } as const;

/** The panel of the lesson page. */
export const lessonPageType = 'kubelab.lesson';

/** The panel of the guide Get Started. */
export const tourPageType = 'kubelab.tour';

/** The panel of Home, the front page of the course. */
export const homePageType = 'kubelab.home';

/** The panel of mock exams. */
export const examPageType = 'kubelab.exam';

export const manualPageType = 'kubelab.manual';

export const rehearsalPageType = 'kubelab.rehearsal';

/** The panel with the pages of the user's application. */
export const appPageType = 'kubelab.app';
/** The scheme of the read-only documents about objects, such as their descriptions. */
export const objectScheme = 'kubelab';
export const eventsPageType = 'kubelab.events';

/** The session of the Run and Debug view. */
export const debugConfiguration = {
  type: 'kubelab',
  request: 'attach',
  name: 'Kubelab cluster',
  internalConsoleOptions: 'neverOpen',
} as const;

/** The context key that is true once the window has shown a manifest. */
export const hasManifestsKey = 'kubelab.hasManifests';

/** `npm start` puts this file into the folder that it opens. */
export const welcomeMarker = '.vscode/kubelab-welcome';

export const lessonsViewId = 'kubelab.lessons';

/** `when` is the context key that is true while the cluster has a bookmark that the user has added. */
export const bookmarksView = { id: 'kubelab.bookmarks', when: 'kubelab.hasOwnBookmarks' } as const;

/** `when` is the context key that is true once the user has asked for the view. */
export const etcdView = { id: 'kubelab.etcd', when: 'kubelab.browsesEtcd' } as const;

export const containers = [{ id: 'kubelab', title: 'Kubelab', icon: 'media/activity-bar.svg' }] as const;

export const views = [
  {
    container: 'kubelab',
    id: 'kubelab.explorer',
    name: 'Resources',
    initialSize: 3,
    icon: 'media/activity-bar.svg',
    contextualTitle: 'Kubelab',
  },
  {
    container: 'kubelab',
    ...bookmarksView,
    name: 'Bookmarks',
    initialSize: 1,
    icon: 'media/activity-bar.svg',
    contextualTitle: 'Kubelab',
  },
  {
    container: 'kubelab',
    ...etcdView,
    name: 'Keys in etcd',
    initialSize: 3,
    icon: 'media/activity-bar.svg',
    contextualTitle: 'Kubelab',
  },
  // Home has the lessons, so this view waits until the user asks for it.
  {
    container: 'kubelab',
    id: lessonsViewId,
    name: 'Lessons',
    visibility: 'hidden',
    initialSize: 3,
    icon: 'media/lesson-dark.svg',
    contextualTitle: 'Kubelab',
  },
] as const;

const getStarted = '[Get Started](command:kubelab.getStarted)';

/** The text of a view while it is empty. */
export const welcomes = [
  {
    view: 'kubelab.explorer',
    when: '!kubelab.active && !kubelab.hasManifestFiles && !kubelab.hasCompose',
    contents: ['Learn Kubernetes in a simulated cluster, with nothing else to install.', getStarted],
  },
  {
    view: 'kubelab.explorer',
    when: '!kubelab.active && !kubelab.hasManifestFiles && kubelab.hasCompose',
    contents: [
      'This folder has a Compose file or a Dockerfile. Turn it into Kubernetes manifests, and see them run in a simulated cluster.',
      '[Create Manifests](command:kubelab.createFromCompose)',
      'New to Kubernetes? [Get started](command:kubelab.getStarted) with a short tour.',
    ],
  },
  {
    view: 'kubelab.explorer',
    when: '!kubelab.active && kubelab.hasManifestFiles',
    contents: [
      'This folder has Kubernetes manifests. Run them in a simulated cluster, and see whether they work.',
      '[Apply Folder](command:kubelab.applySource?%22workspace%22)',
      'New to Kubernetes? [Get started](command:kubelab.getStarted) with a short tour.',
    ],
  },
  { view: 'kubelab.explorer', when: 'kubelab.starting', contents: ['The cluster is starting…'] },
] as const;
