// Imports the API of VS Code for all other files. The bundler copies the API for every file that imports all of it, and
// these copies took half of the activation time.
import * as vscode from 'vscode';

export { vscode };
