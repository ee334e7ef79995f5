// The canvas's plot of neighbouring designs, from a wasteful design to a defended trade-off.
import { test } from "node:test";

import { SHORT_PHONE, closeClean, everyNth, useLab } from "../harness.mjs";
import { SIX_BROKERS, attack, button, openCanvas, typeDesign } from "../support/canvas.mjs";
import { openEmbed } from "../support/embed.mjs";
import { tabAndEnter, tap } from "../support/input.mjs";

const lab = await useLab();

const PLACES = {
  "by keyboard in a 680 px embed": async (t) => {
    const embed = await openEmbed(t, lab, '<kafka-lab scene="09" beat="payments"></kafka-lab>', 680);
    return { ...embed, press: tabAndEnter, marker: ":scope" };
  },
  "by touch on a phone": async () => {
    const page = await openCanvas(lab, "#/09/payments", { viewport: SHORT_PHONE });
    return { page, frame: page, press: tap, marker: "text" };
  },
};

/** The card's button is in the window, and no bar lies over it. */
const isCardInView = (frame) => frame.waitForFunction(() => {
  const control = document.querySelector(".frontier-card button");
  const box = control?.getBoundingClientRect();
  return box && control.contains(document.elementFromPoint(box.left + 10, box.top + box.height / 2));
});

for (const [place, open] of everyNth(2, Object.entries(PLACES))) {
  test(`${place}, a wasteful design takes what is free, and then trades latency for money`, async (t) => {
    const { page, frame, press, marker } = await open(t);
    const others = frame.getByRole("group", { name: "Other designs" });
    const choose = (name) => press(others.getByRole("button", { name }).locator(marker));
    await typeDesign(frame, SIX_BROKERS);
    await attack(frame, "Attack this design", press);
    await attack(frame, "Put it into production", press);
    await others.getByText("Choose it and switch").waitFor();
    await choose(/^gzip, 3 brokers:/);
    await isCardInView(frame);
    await press(button(others, "Switch to it"));

    await others.getByText("none is best at everything").waitFor();
    await choose(/^100 ms linger: \$1,705/);
    await isCardInView(frame);
    await press(button(others, "Compare the two"));
    await press(button(frame, "Yours is better in latency"));
    await press(button(frame, "Yours is worse in money"));
    await frame.locator(".rival-pair figure:first-child").getByText("acknowledged after 13 ms").waitFor();
    await frame.locator(".rival-pair figure:last-child").getByText("acknowledged after 108 ms").waitFor();
    await press(button(frame, "Take “100 ms linger”"));
    await frame.locator(".canvas-rival").getByRole("textbox").fill("Nobody waits for a ledger.");
    const sheet = frame.locator(".canvas-sheet");
    await sheet.getByText("The decision is to switch to “100 ms linger”. Nobody waits for a ledger.").waitFor();
    await press(button(frame, "Change my design to it"));
    await sheet.getByText("this design has “100 ms linger”, and the other “5 ms linger”").waitFor();
    await sheet.getByRole("blockquote").getByText(/^Nobody waits for a ledger\.$/).waitFor();
    await closeClean(page);
  });
}
