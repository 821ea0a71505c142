<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import { useAction } from '../../api/action'
import type { CategoryView } from '../../api/types'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { nameOf } from '../../words/words'
import { changes, items, readReference, today, valuesOf } from './data'
import { send } from './form'
import { offersFor, type Offer } from './offers'
import { t } from './words'

/** 推荐类别: frequent kinds of calls for which the district has no category yet. */
const offered = computed(() =>
  offersFor(
    (items.value ?? []).filter(each => each.kind === 'category').map(each => each.value as CategoryView),
    changes.value.filter(each => each.kind === 'category').map(each => each.code),
  ),
)
const departments = computed(() => valuesOf('department'))
const chosen = reactive(
  Object.fromEntries(
    offered.value.map(({ code, department }) => [
      code,
      departments.value.some(each => each.code === department) ? department : '',
    ]),
  ),
)
const added = ref('')
const sending = useAction()
const limitOf = ({ limit }: Offer): string => limit.replace(/(\d+)(\D+)/, (_, n, unit) => t.within(n, unit))

const accept = ({ code, ...fields }: Offer) =>
  sending.run(async () => {
    await send('category', code, today(), { ...fields, department: chosen[code]! })
    await readReference()
    added.value = t.offerAdded(nameOf(fields))
  })
</script>

<template>
  <article class="page">
    <header>
      <h2>{{ t.offers }}</h2>
      <p class="soft">{{ offered.length ? t.offersHow : t.noOffers }}</p>
    </header>
    <p v-if="added" role="status">{{ added }}</p>
    <ErrorMessage :error="sending.error" />
    <form v-for="each in offered" :key="each.code" class="offer" :aria-label="nameOf(each)" @submit.prevent="accept(each)">
      <p><strong>{{ nameOf(each) }}</strong> <span class="soft">{{ limitOf(each) }}</span></p>
      <select v-model="chosen[each.code]" class="input" :aria-label="t.fields.department" required>
        <option v-for="one in departments" :key="one.code" :value="one.code">{{ nameOf(one) }}</option>
      </select>
      <button class="button" :disabled="sending.busy">{{ t.acceptOffer }}</button>
    </form>
  </article>
</template>

<style scoped>
.page .offer {
  display: grid;
  align-items: center;
  gap: var(--gap-3);
  grid-template-columns: minmax(0, 1fr) minmax(0, 1fr) auto;
}
</style>
