// Gives a built site its public address. Without a folder, it only checks the address.
// usage: node tools/set_address.mjs ADDRESS [FOLDER]
import { parseAddress, setAddress } from "./public_address.mjs";

const [text, folder] = process.argv.slice(2);
try {
  const address = parseAddress(text);
  if (folder) setAddress(folder, address);
} catch (error) {
  console.error(`lab: ${/** @type {Error} */ (error).message}`);
  process.exit(2);
}
