<script setup lang="ts">
import { computed, nextTick, onMounted, ref, watch } from 'vue'
import { readList } from '../../api/answers'
import { filteredUrl } from '../../api/routes'
import { go } from '../../shell/router'
import { isOffered } from '../../shell/session'
import Listing from '../../ui/Listing.vue'
import SearchField from '../../ui/SearchField.vue'
import { moment, since } from '../../words/time'
import Frame from '../Frame.vue'
import { useKeys } from '../keys'
import { communities, readNames } from '../queue/names'
import Historical from '../tickets/Historical.vue'
import { criteria, queryOf } from './criteria'
import Filters from './Filters.vue'
import { source } from './found'
import { t } from './words'

/** One search over everything that somebody may see. */
void readNames()
const hasEnded = (): boolean => communities.value.some(each => each.code === criteria.community && !isOffered(each))
const found = readList(() => filteredUrl(source().path, queryOf(hasEnded() ? source().ended : 'community')))
const items = computed(() => (found.answer.value ? source().foundIn(found.answer.value) : []))
const at = ref(-1)
const field = ref<HTMLElement>()

const focus = () => field.value?.querySelector('input')?.focus()
const leave = (event: KeyboardEvent) => (event.target as HTMLElement).blur()

function move(by: number) {
  at.value = Math.min(Math.max(0, at.value + by), items.value.length - 1)
  void nextTick(() => document.querySelector<HTMLElement>('.results [data-at]')?.focus())
}

onMounted(focus)
watch(
  () => queryOf(),
  () => (at.value = -1),
)
useKeys([
  { keys: ['/'], name: () => t.focus, does: focus },
  { keys: ['j', 'arrowdown'], name: () => t.next, does: () => move(1) },
  { keys: ['k', 'arrowup'], name: () => t.previous, does: () => move(-1) },
  { keys: ['enter', 'o'], name: () => t.open, does: () => items.value[at.value] && go(items.value[at.value]!.to) },
])
</script>

<template>
  <Frame :title="t.title">
    <div class="search">
      <section class="asked" :aria-label="t.title"><Filters /></section>
      <section class="found" :aria-label="t.results">
        <div ref="field" class="words" @keydown.down.prevent="move(1)" @keydown.esc="leave">
          <SearchField v-model="criteria.q" :label="t.find" />
          <p class="soft">{{ t.findHow }}</p>
        </div>
        <Listing :reading="found" :empty="!items.length" :nothing="t.nothing">
          <ul class="results">
            <li v-for="(each, index) in items" :key="each.id">
              <a :href="each.to" :data-at="index === at ? '' : undefined" @focus="at = index">
                <span class="text">{{ each.title }}</span>
                <span class="state" :class="{ late: each.isLate }">{{ each.state }}</span>
                <span class="soft">{{ each.note }}</span>
                <time class="soft" :datetime="each.at" :title="moment(each.at)">{{ since(Date.parse(each.at)) }}</time>
              </a>
            </li>
          </ul>
        </Listing>
        <Historical :search="criteria.q" />
      </section>
    </div>
  </Frame>
</template>

<style scoped>
.search {
  display: grid;
  min-height: 100%;
  grid-template-columns: minmax(12rem, 17rem) minmax(0, 1fr);
}
.asked {
  padding: var(--gap-4);
  border-right: 1px solid var(--line);
}
.found {
  padding: var(--gap-4) var(--gap-8) var(--gap-8);
  background: var(--paper);
}
.words {
  display: grid;
  gap: var(--gap-1);
  max-width: 40rem;
  margin-bottom: var(--gap-4);
}
a {
  display: grid;
  align-items: baseline;
  gap: 0 var(--gap-4);
  padding: var(--gap-3) var(--gap-2);
  border-top: 1px solid var(--line);
  color: inherit;
  grid-template-columns: minmax(0, 1fr) auto;
  text-decoration: none;
}
a:hover {
  background: var(--ground);
}
.text {
  overflow: hidden;
  font-weight: 550;
  text-overflow: ellipsis;
  white-space: nowrap;
}
.state {
  color: var(--river);
  font-size: var(--size-s);
  text-align: right;
}
.late {
  color: var(--seal);
}
time {
  text-align: right;
}
@media (max-width: 47.99rem) {
  .search {
    grid-template-columns: minmax(0, 1fr);
  }
  .asked {
    border: 0;
  }
  .found {
    padding-inline: var(--gap-4);
  }
}
</style>
