import { exposeService } from '#core/worker-service.ts';
import { SearchService } from './search-service.ts';

exposeService(new SearchService());
