<script setup lang="ts">
import { useQuery } from '../../api/query'
import { formatDateTime } from '../../time/format'
import { t } from './words'

// Notifications that did not arrive, with the vendor's own code: it is what their support asks for.

const undeliveredQuery = useQuery(() => '/operations/undelivered')
</script>

<template>
  <section v-if="undeliveredQuery.data.value?.items.length" class="card">
    <h2>{{ t.undelivered }}</h2>
    <p class="soft">{{ t.undeliveredHow }}</p>
    <ul>
      <li v-for="failure in undeliveredQuery.data.value.items" :key="failure.channel + failure.state + failure.reason">
        <strong class="count">{{ t.times(failure.count) }}</strong>
        <div>
          <p>
            <b>{{ t.channels[failure.channel] }}</b>
            {{ t.outcomes[failure.state] }}
          </p>
          <p>
            {{ t.vendors[failure.reason] }}
            <code>{{ failure.reason }}</code>
          </p>
        </div>
        <p class="soft">
          <time :datetime="failure.last_at">{{ formatDateTime(failure.last_at) }}</time>
          <template v-if="failure.case_number">
            <br />
            {{ t.lastCase(failure.case_number) }}
          </template>
        </p>
      </li>
    </ul>
  </section>
</template>

<style scoped>
li {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: var(--gap-1) var(--gap-4);
  padding: var(--gap-2) 0;
  border-top: 1px solid var(--line);
}
li div {
  flex: 1 1 16rem;
  overflow-wrap: anywhere;
}
.count {
  flex: none;
  min-width: 3rem;
  font-variant-numeric: tabular-nums;
}
code {
  font-size: var(--size-s);
}
</style>
