/** Served as a file, because the policy of the pages forbids inline styles. */
export const style = `
:root{--ink:#171b26;--dim:#596275;--line:#e2e5ec;--page:#f5f6fa;--card:#fff;--soft:#f0f2f7;--bar:#161a2b;--accent:#4549d6;--chart:#7479ec;
--good:#12703a;--good-soft:#e6f6ec;--warn:#9a5200;--warn-soft:#fff4dc;--bad:#b4231b;--bad-soft:#fdecea}
@media(prefers-color-scheme:dark){:root{--ink:#e8eaf1;--dim:#a2aabb;--line:#2b3142;--page:#0f121b;--card:#181c29;--soft:#212636;--bar:#080a11;--accent:#a3a8ff;--chart:#7479ec;
--good:#74d69a;--good-soft:#12291d;--warn:#f3c062;--warn-soft:#30260f;--bad:#ff9d95;--bad-soft:#361a1b}}
*{box-sizing:border-box}
[hidden]{display:none!important}
body{margin:0;background:var(--page);color:var(--ink);font:15px/1.5 Inter,system-ui,sans-serif}
a{color:var(--accent);text-underline-offset:2px}
td a,a.plain{text-decoration:none;font-weight:500}td a:hover,a.plain:hover{text-decoration:underline}
:focus-visible{outline:3px solid var(--chart);outline-offset:2px}
bdi{overflow-wrap:anywhere}
small,.dim{color:var(--dim)}
.good{--tone:var(--good);--tint:var(--good-soft)}.warn{--tone:var(--warn);--tint:var(--warn-soft)}.bad{--tone:var(--bad);--tint:var(--bad-soft)}
.quiet,.stale main *,.old *{--tone:var(--dim);--tint:var(--soft)}

.top{background:var(--bar);color:#fff}
.top>div,.tabs>div,main{max-width:78rem;margin:0 auto;padding:0 1.25rem}
.top>div{display:flex;flex-wrap:wrap;align-items:center;gap:.6rem 1rem;padding-block:.6rem}
.brand{display:flex;align-items:center;gap:.5rem;color:#fff;font-size:1.1rem;font-weight:700;text-decoration:none;letter-spacing:-.01em}
.brand::before{content:"";width:24px;height:24px;background:url(icon.svg)}
.place{color:#fff;background:#2b3150;border-radius:6px;padding:.2rem .65rem;text-decoration:none;font-weight:600;min-width:0}
.place span{white-space:nowrap;color:#bcc2dc;font-weight:400;font-size:.82rem}.place b{display:inline-block;font-weight:600}.place b:not(:last-child){margin-right:.4rem}a.place:hover{background:#3a4168}
.top form{display:flex;gap:.4rem;flex:1 1 17rem;max-width:27rem;margin-left:auto}
.top input{flex:1;min-width:0}
.top input,.top button{background:#2b3150;border-color:#4b5280;color:#fff}.top input::placeholder{color:#bcc2dc}.top button:hover{background:#3a4168}
.tabs{background:var(--card);border-bottom:1px solid var(--line)}
.tabs>div{display:flex;flex-wrap:wrap;align-items:center;justify-content:space-between;column-gap:1rem}
.tabs nav{display:flex;flex-wrap:wrap;column-gap:1.5rem}
.tabs a{color:var(--dim);font-weight:500;text-decoration:none;padding:.65rem 0;border-bottom:2px solid transparent}
.tabs a:hover,.tabs a[aria-current]{color:var(--ink)}.tabs a[aria-current]{border-color:var(--accent)}
#age{color:var(--dim);font-size:.82rem;padding:.35rem 0;font-variant-numeric:tabular-nums}
#stale{position:sticky;top:0;z-index:1;margin:0;padding:.7rem 1.25rem;background:#ffd666;color:#332400;font-weight:600;text-align:center}
.stale main svg,.old svg{filter:grayscale(1)}

main,.stack{display:grid;grid-template-columns:minmax(0,1fr);gap:1rem}main{padding-block:1.25rem 3rem}.stack:empty{display:none}
h1,h2,p,dl,dd,figure,pre{margin:0}
h1{font-size:1.35rem;line-height:1.3;letter-spacing:-.015em;overflow-wrap:anywhere}
h2,figcaption{font-size:.95rem;font-weight:600}
.card{background:var(--card);border:1px solid var(--line);border-radius:10px;min-width:0}
.card>h2,.card>p,.card>dl,.card>form{padding:.8rem 1rem}
.card>h2:has(+.scroll){padding-bottom:.1rem}.card>h2+p,.card>h2+dl{padding-top:0}.card>p{color:var(--dim)}
h2 small{font-weight:400;margin-left:.4rem}
.pair{display:grid;grid-template-columns:repeat(auto-fit,minmax(min(24rem,100%),1fr));gap:1rem}
.where{margin-top:.5rem;overflow-wrap:anywhere}.where h2{font-size:1.05rem}
code{white-space:pre-wrap;overflow-wrap:anywhere;font-size:.85rem;background:var(--card);border:1px solid var(--line);border-radius:4px;padding:0 .25rem}
.topic::before{content:"in\\a0"}.names dt::first-letter{text-transform:none}
.heading{display:grid;gap:.25rem}

.verdict{border:1px solid var(--line);border-left:5px solid var(--tone);border-radius:10px;background:var(--tint);padding:1rem 1.25rem;display:grid;gap:.5rem}
.verdict h1,.verdict h2{color:var(--tone)}
.answer h1 .error{margin-top:.5rem;letter-spacing:0}.answer h1{color:var(--ink);font-size:1.1rem;font-weight:600;line-height:1.45}
.verdict.minor{background:var(--card);padding-block:.75rem;gap:.35rem}
.line{display:flex;flex-wrap:wrap;align-items:center;gap:.35rem .6rem}
.badge{display:inline-block;border-radius:99px;padding:0 .55rem;font-size:.78rem;font-weight:600;white-space:nowrap;color:var(--tone);background:var(--tint)}
.verdict .badge{color:var(--card);background:var(--tone)}.verdict.warn{border-left-color:#eba12b}.stale .verdict.warn{border-left-color:var(--dim)}
.error,pre{font:.85rem/1.5 ui-monospace,"DejaVu Sans Mono",monospace}
p.error,h1 .error{display:block;background:var(--card);border:1px solid var(--line);border-radius:6px;padding:.45rem .7rem}.minor p.error{background:var(--soft)}
pre{background:var(--soft);margin:0 1rem 1rem;padding:.8rem;white-space:pre-wrap;overflow-wrap:anywhere;border-radius:6px}

.ways{display:grid;gap:.75rem;margin:0;padding-left:1.25rem}.ways pre{margin:.25rem 0;padding:.45rem .7rem;background:var(--card);border:1px solid var(--line);user-select:all}
progress{display:block;width:100%;height:1.25rem;accent-color:var(--chart)}

.tiles{display:grid;grid-template-columns:repeat(auto-fit,minmax(7rem,1fr));gap:.75rem}
.tiles a{display:grid;align-content:start;padding:.65rem 1rem;color:var(--ink);text-decoration:none}.tiles a:hover{border-color:var(--chart)}
.tiles b{font-size:1.6rem;line-height:1.25;font-variant-numeric:tabular-nums;color:var(--tone,var(--ink))}
.tiles span{font-weight:500}.tiles small{font-size:.78rem;line-height:1.3}

.path{display:flex;gap:2rem;margin:0;padding:0;list-style:none}
.path .several{flex-grow:2}.path li{flex:1;position:relative;display:grid;grid-template-columns:repeat(auto-fit,minmax(min(13rem,100%),1fr));gap:.5rem;min-width:0}
.path li+li::before{content:"→";position:absolute;left:-2rem;top:calc(50% - .75rem);width:2rem;text-align:center;color:var(--dim)}
.path .card{display:grid;align-content:start;gap:.1rem;padding:.7rem 1rem;border-top:3px solid var(--tone);overflow-wrap:anywhere}.path .line{justify-content:space-between}

figure.card{padding:.8rem 1rem}
figcaption{display:flex;flex-wrap:wrap;justify-content:space-between;column-gap:1rem;margin-bottom:1rem}figcaption small{font-size:.85rem;font-weight:400}
.plot{display:block;overflow:visible;width:calc(100% - 3.4rem);height:7.5rem;margin:0 0 1.4rem 3.4rem}
.plot text{fill:var(--dim);font-size:.72rem;text-anchor:middle}.plot .y{text-anchor:end}
.plot line{stroke:var(--line)}.plot rect{fill:var(--chart)}.plot .warn{fill:#eba12b}.plot .bad{fill:#e0524a}.plot rect:hover{fill:var(--ink)}.plot .unread{fill:var(--soft)}

.scroll{overflow-x:auto;border-radius:10px}
table{border-collapse:collapse;width:100%;font-size:.9rem;font-variant-numeric:tabular-nums}
th,td{text-align:left;vertical-align:baseline;padding:.5rem 1rem}
td{border-top:1px solid var(--line)}tbody tr:hover{background:var(--soft)}
th{color:var(--dim);font-size:.8rem;font-weight:500;white-space:nowrap}th::first-letter,dt::first-letter{text-transform:uppercase}
.number{text-align:right;white-space:nowrap}td a bdi,td time{white-space:nowrap}td .long,td .long bdi{white-space:normal}
td a.warn,td a.bad{color:var(--tone);font-weight:700}
dl{display:grid;gap:.3rem}dl div{display:flex;gap:.75rem}dt{color:var(--dim);flex:0 0 6rem}dd{min-width:0}

input,button,.button{font:inherit;color:var(--ink);background:var(--card);border:1px solid #8890a4;border-radius:6px;padding:.3rem .7rem}
button,.button{cursor:pointer;text-decoration:none;display:inline-block;font-weight:500;white-space:nowrap}button:hover,a.button:hover{background:var(--soft);text-decoration:none}
.act{display:grid;grid-template-columns:minmax(0,1fr);gap:.6rem;padding:1rem 1.25rem}.act>p{padding:0;color:inherit}.act label{min-width:0;display:flex;flex-wrap:wrap;align-items:center;gap:.2rem .6rem}.act input{width:22rem;max-width:100%}
.act button{background:var(--accent);border-color:var(--accent);color:var(--card);font-weight:600}
.act button.danger{background:var(--bad);border-color:var(--bad)}
.pills{display:flex;flex-wrap:wrap;gap:.4rem}
.pills a{border:1px solid var(--line);background:var(--card);border-radius:99px;padding:.2rem .8rem;color:var(--ink);text-decoration:none}
.pills a[aria-current]{background:var(--accent);border-color:var(--accent);color:var(--card);font-weight:600}
.filters{display:flex;flex-wrap:wrap;align-items:end;gap:.6rem}.filters:not(:last-child){border-bottom:1px solid var(--line)}
.filters label{display:grid;flex:1 1 8rem;color:var(--dim);font-size:.8rem}.filters input{font-size:.95rem;min-width:0;width:100%}

@media(min-width:60rem){td[data-title=type],td[data-title=key],td[data-title=topics]{min-width:10rem}td[data-title="latest error"]{min-width:22rem}}
@media(max-width:60rem){.tiles{grid-template-columns:repeat(3,minmax(0,1fr));gap:.5rem}th,td{padding-inline:.6rem}}
@media(max-width:42rem){
.top>div,.tabs>div,main{padding-inline:.75rem}.top form{max-width:none}.place{flex:1 1 10rem;font-size:.85rem;padding-inline:.5rem}.tabs nav{flex:1 1 100%;justify-content:space-between;column-gap:.5rem;font-size:.88rem}
h1{font-size:1.15rem}.verdict,.act{padding-inline:.85rem}.tiles a{padding-inline:.65rem}.tiles b{font-size:1.3rem}.tiles small{display:none}
.path{display:grid;gap:1.5rem}.path li+li::before{content:"↓";left:calc(50% - 1rem);top:-1.5rem}
thead{position:absolute;width:1px;height:1px;overflow:hidden;clip-path:inset(50%)}
table,tbody,tr{display:block}tr{padding:.5rem 1rem;border-top:1px solid var(--line)}.scroll:first-child tr:first-child{border:0}
td,td.number{display:flex;gap:.75rem;border:0;padding:.1rem 0;text-align:left}td>div{min-width:0}td a bdi{white-space:normal}
td::before{content:attr(data-title);color:var(--dim);flex:0 0 6.5rem;white-space:normal}td:has(>div:empty),td:has(.zero){display:none}}
`

/** Three events in a row, the first one leaving. */
export const icon =
  '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><rect width="24" height="24" rx="6" fill="#5a5ff0"/><g fill="#fff"><rect x="4" y="7" width="3" height="10" rx="1" opacity=".55"/><rect x="9" y="7" width="3" height="10" rx="1" opacity=".8"/><path d="M14 7l6.5 5L14 17z"/></g></svg>'
