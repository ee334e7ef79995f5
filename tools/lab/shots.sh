# takes screenshots at three widths, in light and dark
# usage: ./lab shots [--full] [ROUTE…]
#        ./lab shots --tour SCENE… [WIDTH…]
#        ./lab shots --sheet SCENE… [WIDTH…]
#        ./lab shots --readme
#        ./lab shots --manual [PICTURE…]
#
#   ROUTE      a page such as 02 or '#/02?beat=1' (default: every page)
#   --full     captures the whole page instead of one screen
#   --tour     captures every stop, question, solution and myth of a scene
#   --sheet    puts a scene's opener and every stop of its main steps on one contact sheet, at 1440 and 390 x 664
#   --readme   records the README's moving picture, docs/images/lab.gif
#   --manual   takes the guides' pictures, such as 'sandbox' for docs/images/sandbox.png (default: all)
#
# Screenshots are saved in tests/screenshots/.
source tools/lib/common.sh
source tools/lib/tools.sh
source tools/lib/build.sh

asked_for_help "$@" && { usage; exit; }
need_browser_packages
need_chromium
need_dev_tools
step "updating the development build" build_dev_site
export LAB_SITE=$dev_site
[[ ${1:-} != --tour ]] || exec node tests/browser/tour.mjs "${@:2}"
[[ ${1:-} != --sheet ]] || exec node tests/browser/sheet.mjs "${@:2}"
[[ ${1:-} != --readme ]] || exec node tests/browser/animation.mjs
if [[ ${1:-} == --manual ]]; then
  need_kcat
  step "compiling the program" cargo_native --bin kafka-lab
  LAB_TARGET=$target exec node tests/browser/manual_pictures.mjs "${@:2}"
fi
exec node tests/browser/shots.mjs "$@"
