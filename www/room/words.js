// The room's messages. They are apart from the page's, so that a lesson without a room loads none of them.

import { Words } from '../base/words.js';

/** English, then Indonesian. @type {Record<string, [string | {one: string, other: string}, string]>} */
const MESSAGES = {
  joined: ['{n} joined', '{n} bergabung'],
  voted: ['{n} of {m} have voted', '{n} dari {m} sudah memilih'],
  votes: [{ one: '{n} vote', other: '{n} votes' }, '{n} suara'],
  solved: ['{n} of {m} have solved it', '{n} dari {m} sudah berhasil'],
  sentKeys: ['{n} of {m} sent a key', '{n} dari {m} mengirim key'],
  right: ['right', 'benar'],
  rightVotes: ['{share} right', '{share} benar'],
  showNames: ['Show the names', 'Tampilkan nama'],
  hideNames: ['Hide the names', 'Sembunyikan nama'],
  hideName: ['Hide {name}', 'Sembunyikan {name}'],
  showName: ['Show {name} again', 'Tampilkan {name} lagi'],
  needsNames: [
    { one: '“This room” needs {n} more name.', other: '“This room” needs {n} more names.' },
    '“Ruangan ini” butuh {n} nama lagi.',
  ],
  queues: [
    { one: '{n} key from this room, in one partition.', other: '{n} keys from this room, each in one partition.' },
    '{n} key dari ruangan ini, masing-masing di satu partition.',
  ],
  tab: ['This room', 'Ruangan ini'],
  afterTask: [
    '**This room.** The same scenario, with your names as its keys.',
    '**Ruangan ini.** Skenario yang sama, dengan nama Anda sebagai key.',
  ],
  match: ['With {a} vs {b} partitions, {n} of {m} match.', 'Dengan {a} vs {b} partition, {n} dari {m} selaras.'],
  slots: ['{n} of {m} have both keys in one slot.', '{n} dari {m} kedua key-nya satu slot.'],
  sends: [
    'This room gets your guesses, the tasks you solve, and a name if you send one.',
    'Ruangan ini menerima tebakan Anda, tugas yang selesai, dan nama jika Anda kirim.',
  ],
  vote: ['Choose an answer. The slide counts it.', 'Pilih jawaban. Slide akan menghitungnya.'],
  hasVoted: ['You can change your vote until the answer.', 'Pilihan bisa diubah sampai jawabannya muncul.'],
  voteWaits: [
    'Your guess counts once the presenter asks this question.',
    'Tebakan Anda dihitung saat presenter membuka pertanyaan ini.',
  ],
  askAgain: [
    'The vote is closed. Shift+R asks again.',
    'Pemungutan suara sudah ditutup. Shift+R mengulang pertanyaan.',
  ],
  askName: ['Your name or nickname. It is shown on the screen.', 'Nama atau panggilan Anda. Akan tampil di layar.'],
  rejoin: ['Back to the presenter', 'Kembali ke presenter'],
  hasRoom: ['This server has a room already.', 'Server ini sudah punya ruangan.'],
  resume: ['Resume', 'Lanjutkan'],
  newRoom: ['New room', 'Ruangan baru'],
  offline: [
    'No connection to the room. You can go on, and it rejoins by itself.',
    'Koneksi ke ruangan terputus. Anda bisa lanjut, nanti tersambung sendiri.',
  ],
  forbidden: [
    'This address is not the presenter’s. Open the one in the terminal.',
    'Ini bukan alamat presenter. Buka alamat yang ada di terminal.',
  ],
  'no-key': [
    'This room opens only from its link. Open that again, or ask for the new one.',
    'Ruangan ini hanya bisa dibuka lewat link-nya. Buka lagi link itu, atau minta yang baru.',
  ],
  origin: ['The room refused this page’s address.', 'Ruangan menolak alamat halaman ini.'],
  full: ['The room is full, so you are on your own.', 'Ruangan penuh, jadi Anda lanjut sendiri.'],
  isFull: ['The room is full: no more devices can join.', 'Ruangan penuh: perangkat lain tidak bisa bergabung.'],
  'too-large': ['This is too large for the room.', 'Ini terlalu besar untuk ruangan.'],
  closed: ['The vote has closed.', 'Pemungutan suara sudah ditutup.'],
  invalid: ['The room refused this. Reload the page.', 'Ruangan menolaknya. Muat ulang halaman.'],
  'name-invalid': ['A name needs visible characters only.', 'Nama hanya boleh berisi karakter yang terlihat.'],
  'name-long': ['A name can have up to 24 characters.', 'Nama paling banyak 24 karakter.'],
  'name-braces': ['A name cannot have braces.', 'Nama tidak boleh berisi kurung kurawal.'],
  'page.start': ['Joining', 'Bergabung'],
  'page.intro': ['Introduction', 'Pengantar'],
  'page.question': ['Question', 'Pertanyaan'],
  'page.answer': ['Answer', 'Jawaban'],
  'page.why': ['Why', 'Sebabnya'],
  'page.fix': ['The fix', 'Perbaikan'],
  'page.task': ['Task', 'Tugas'],
  'page.solution': ['Solution', 'Solusi'],
  'page.room': ['This room', 'Ruangan ini'],
  'page.recap': ['Recap', 'Rangkuman'],
  'notes.title': ['Speaker notes', 'Catatan pembicara'],
  'notes.code': ['The code in the terminal', 'Kode di terminal'],
  'notes.pair': ['Pair', 'Sambungkan'],
  'notes.waiting': ['No slide is open.', 'Belum ada slide yang terbuka.'],
  'notes.upcoming': ['Next: {title}', 'Berikutnya: {title}'],
  'notes.clock': [
    '{time} of {minutes} minutes. This step ends at {due}.',
    '{time} dari {minutes} menit. Langkah ini sampai {due}.',
  ],
  'notes.back': ['Back', 'Kembali'],
  'notes.next': ['Next', 'Lanjut'],
  'notes.reset': ['Reset the question', 'Ulangi pertanyaan'],
  'wrong-code': ['That is not the code.', 'Kodenya salah.'],
  'void-code': [
    'The code is used up. Press Enter in the terminal for a new one.',
    'Kode sudah tidak berlaku. Tekan Enter di terminal untuk kode baru.',
  ],
};

const [en, id] = ['en', 'id'].map((lang, index) => {
  const entries = Object.entries(MESSAGES).map(([name, texts]) => [name, texts[index]]);
  return new Words(lang, JSON.stringify(Object.fromEntries(entries)));
});

/** @param {string} [lang] */
export const roomWords = (lang) => (lang === 'id' ? id : en);
