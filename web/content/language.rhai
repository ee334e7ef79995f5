let n = 7;          // a variable
n += 1;             // + - * / %
-7 % 3;             // -1: keeps the sign
n & 0xff;           // bits: & | ^ << >>
min(n, 3);          // also max and abs
print("n is " + n); // shown with the inputs

// Compare with == != < <= > >=
// and combine with && || !
if n > 9 && n != 12 { return 0; }
let size = if n > 5 { "big" } else { "" };

let list = [4, 2];  // list[0] is 4
list.last();        // 2, or () if empty
list.len();
list.is_empty();    // false
list.push(9);
list.sort();
2 in list;          // true
for item in list { n += item; }
for i in 0..3 { if i == 2 { break; } }

// A closure is a short function: |x| x + 1
list.filter(|x| x > 2); // [4, 9]
list.map(|x| x * 2);    // [4, 8, 18]
list.min();         // also max and sum

let broker = #{ id: 1, leader: () };
broker.id;          // a field
broker.leader == (); // () means "none"
broker.leader ?? 0; // 0 instead of ()
