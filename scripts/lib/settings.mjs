// VS Code settings for new profiles.

/** For `npm start`: nothing covers the first screen. */
export const welcomingSettings = {
  'workbench.startupEditor': 'none',
  'workbench.welcomePage.walkthroughs.openOnInstall': false,
  'workbench.tips.enabled': false,
  'workbench.enableExperiments': false,
  'workbench.colorTheme': 'Dark Modern',
  'workbench.secondarySideBar.defaultVisibility': 'hidden',
  // A lesson's files are deep in the extension's storage. VS Code cannot hide the path of only those.
  'breadcrumbs.filePath': 'last',
  'telemetry.telemetryLevel': 'off',
  'chat.disableAIFeatures': true,
  'chat.commandCenter.enabled': false,
  'extensions.ignoreRecommendations': true,
  'update.mode': 'none',
  'git.openRepositoryInParentFolders': 'never',
};

/** For tests: no popups, updates and other features that disturb. */
export const quietSettings = {
  ...welcomingSettings,
  'security.workspace.trust.enabled': false,
  // Settings, shortcuts and running extensions open as ordinary editors.
  'workbench.editor.useModal': 'off',
  'workbench.reduceMotion': 'on',
  // In a busy window, the tooltip under the resting mouse would open and cover the next row. Playwright then never
  // clicks that row.
  'workbench.hover.delay': 3_600_000,
  // A webview takes the focus when it has loaded. A test is faster than a person, and may have opened a list by then.
  'workbench.quickOpen.closeOnFocusLost': false,
  // Without a graphics card, each of these repaints costs CPU time.
  'editor.cursorBlinking': 'solid',
  'editor.minimap.enabled': false,
  // It copies a file some time after each save, and logs an error if a test has removed the file by then.
  'workbench.localHistory.enabled': false,
  // Tests count the terminal's rows, and the computer's default font may be taller.
  'editor.fontFamily': 'DejaVu Sans Mono, monospace',
  'window.restoreWindows': 'none',
  'window.autoDetectColorScheme': false,
  'terminal.integrated.gpuAcceleration': 'off',
  // The user of a CI machine may have no login shell.
  'terminal.integrated.defaultProfile.linux': 'bash',
  'extensions.autoUpdate': false,
  'extensions.autoCheckUpdates': false,
  // The search for open ports starts processes, which blocks the extension host.
  'remote.autoForwardPorts': false,
  'git.enabled': false,
  'npm.fetchOnlinePackageInfo': false,
  'json.schemaDownload.enable': false,
  'files.simpleDialog.enable': true,
};

/** What a new desktop has, where VS Code in a browser or the settings above differ. */
export const desktopDefaults = {
  'security.workspace.trust.enabled': true,
  // Older releases ask at the start. Those users reach Restricted Mode by answering No.
  'security.workspace.trust.startupPrompt': 'never',
  'files.autoSave': 'off',
};
