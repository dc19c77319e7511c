// The settings of the user: the theme, by default that of the system, and the time zone of all times.
import { useState } from 'preact/hooks';
import { keepTimeZone, type TimeZone, timeZones } from '../client/time-zone.ts';
import { Select } from '../components/forms/controls.tsx';

const key = 'mortar-theme';
const themes = ['system', 'light', 'dark'] as const;
type Theme = (typeof themes)[number];

function chosenTheme(): Theme {
  return themes.find((theme) => theme === localStorage.getItem(key)) ?? 'system';
}

/** Applies the theme that the user selected on an earlier visit. */
export function keepTheme(): void {
  document.documentElement.dataset.theme = chosenTheme();
}

interface Props {
  readonly zone: TimeZone;
  readonly onZone: (zone: TimeZone) => void;
}

export function Settings({ zone, onZone }: Props) {
  const [theme, setTheme] = useState(chosenTheme);

  function chooseTheme(next: Theme): void {
    localStorage.setItem(key, next);
    keepTheme();
    setTheme(next);
  }

  function chooseZone(next: TimeZone): void {
    keepTimeZone(next);
    onZone(next);
  }

  return (
    <>
      {/* biome-ignore lint/a11y/noLabelWithoutControl: Select is the control */}
      <label class="theme">
        <span>Theme</span>
        <Select label="Theme" value={theme} choices={themes} onChange={chooseTheme} />
      </label>
      {/* biome-ignore lint/a11y/noLabelWithoutControl: Select is the control */}
      <label class="theme">
        <span>Times</span>
        <Select label="Time zone" value={zone} choices={timeZones} onChange={chooseZone} />
      </label>
      <a href="/docs">API reference</a>
    </>
  );
}
