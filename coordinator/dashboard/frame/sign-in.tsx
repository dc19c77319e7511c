// Shows the dashboard at once if the API allows anonymous access, otherwise asks for a token.
import { useState } from 'preact/hooks';
import { CallerContext } from '../client/caller.ts';
import { hasToken, signInWith } from '../client/client.ts';
import { useLoss } from '../client/follow-changes.ts';
import { questions } from '../client/questions.ts';
import { useAnswer } from '../client/use-answer.ts';
import { Frame } from './frame.tsx';

export function SignInGate() {
  const { value, refusal } = useAnswer(questions.caller());
  const loss = useLoss();
  const [isSigningIn, setSigningIn] = useState(false);
  // A token can also expire while the page is open.
  const unauthorized = [refusal, loss?.refusal].find((each) => each?.status === 401);
  if (unauthorized || isSigningIn)
    return <SignIn problem={hasToken() ? (unauthorized?.message ?? null) : null} />;
  if (value === null)
    return <main class="door">{refusal !== null && <p role="alert">{refusal.message}</p>}</main>;
  return (
    <CallerContext.Provider value={value}>
      <Frame onSignIn={() => setSigningIn(true)} />
    </CallerContext.Provider>
  );
}

/** `problem` is the reason why the last token was refused. */
function SignIn({ problem }: { problem: string | null }) {
  const [token, setToken] = useState('');
  return (
    <main class="door">
      <form
        onSubmit={(event) => {
          event.preventDefault();
          signInWith(token.trim());
        }}
      >
        <img src="/icon.svg" alt="" width="40" height="40" />
        <h1>Mortar</h1>
        <label for="token">Token</label>
        <input
          id="token"
          type="password"
          autocomplete="current-password"
          required
          value={token}
          onInput={({ currentTarget }) => setToken(currentTarget.value)}
        />
        {problem !== null && (
          <p class="refusal" role="alert">
            {problem}
          </p>
        )}
        <button type="submit" class="main">
          Sign in
        </button>
        <p class="hint">
          To create a token, run <code>mortar token create NAME --role operator</code> on the coordinator
          host. The browser keeps it until you close this tab.
        </p>
      </form>
    </main>
  );
}
