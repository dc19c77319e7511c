// Starts the dashboard: connects to the coordinator and renders the page.
import { render } from 'preact';
import { ChangesContext, followChanges } from './client/follow-changes.ts';
import { keepTheme } from './frame/settings.tsx';
import { SignInGate } from './frame/sign-in.tsx';

keepTheme();
render(
  <ChangesContext.Provider value={followChanges()}>
    <SignInGate />
  </ChangesContext.Provider>,
  document.body,
);
